package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Deadline;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.coordinator.GroupMetadataKey;
import io.highwater.broker.protocol.coordinator.GroupMetadataValue;
import io.highwater.broker.protocol.message.DescribeGroupsResponse;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Handles the requests, deadlines and records of classic groups. Groups of other types are treated as unknown.
///
/// Source: Apache Kafka's classic group protocol; KIP-62 (rebalance timeout), KIP-134 (initial delay), KIP-345 (static
/// members), KIP-394 (member id required), KIP-559 (protocol type), KIP-814 (skip assignment).
public final class ClassicProtocol {
    /// The first DescribeGroups version that returns an error for an unknown group. Earlier ones report it as dead.
    private static final short UNKNOWN_IS_AN_ERROR = 6;

    private final ClassicSettings settings;
    private final Groups groups;
    private final Effects effects;
    private final Rebalance rebalance;
    private final JoinRequests joins;
    private final SyncRequests syncs;
    private final MemberRequests members;

    /// @param random source of the random part of member ids
    public ClassicProtocol(ClassicSettings settings, RandomGenerator random, Groups groups, Effects effects) {
        this.settings = settings;
        this.groups = groups;
        this.effects = effects;
        this.rebalance = new Rebalance(settings, effects);
        this.joins = new JoinRequests(settings, random, groups, rebalance, effects);
        this.syncs = new SyncRequests(groups, rebalance, effects);
        this.members = new MemberRequests(groups, rebalance, effects);
    }

    // ---- requests

    public void onJoinGroup(JoinGroupRequest request, Caller caller, long nowMs) {
        joins.on(request, caller, nowMs);
    }

    public void onSyncGroup(SyncGroupRequest request, Caller caller) {
        syncs.on(request, caller);
    }

    public void onHeartbeat(HeartbeatRequest request, Caller caller, long nowMs) {
        members.onHeartbeat(request, caller, nowMs);
    }

    public void onLeaveGroup(LeaveGroupRequest request, Caller caller, long nowMs) {
        members.onLeaveGroup(request, caller, nowMs);
    }

    public DescribeGroupsResponse.DescribedGroup describe(String groupId, short version) {
        return groups.find(groupId, ClassicGroup.class)
                .map(ClassicProtocol::describe)
                .orElseGet(() -> unknown(groupId, version));
    }

    private static DescribeGroupsResponse.DescribedGroup describe(ClassicGroup group) {
        var described = new DescribeGroupsResponse.DescribedGroup()
                .groupId(group.id())
                .groupState(group.state().displayName())
                .protocolType(group.protocolType().orElse(""));
        // Member metadata belongs to the selected protocol, and there is none between generations.
        var isStable = group.state() instanceof ClassicGroupState.Stable;
        if (isStable) {
            described.protocolData(group.protocol().orElse(""));
        }
        for (var member : group.members()) {
            var entry = member.describe();
            if (isStable) {
                entry.memberMetadata(group.metadataOf(member));
            }
            described.members().add(entry);
        }
        return described;
    }

    private DescribeGroupsResponse.DescribedGroup unknown(String groupId, short version) {
        var dead = new DescribeGroupsResponse.DescribedGroup().groupId(groupId).groupState("Dead");
        var reason = groups.find(groupId).isPresent() ? "is not a classic group" : "not found";
        return version < UNKNOWN_IS_AN_ERROR
                ? dead
                : dead.errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                        .errorMessage("Group %s %s.".formatted(groupId, reason));
    }

    // ---- deadlines

    public void onSessionTimeout(ClassicGroup group, String memberId, long nowMs) {
        members.onSessionTimeout(group, memberId, nowMs);
    }

    public void onJoinDeadline(ClassicGroup group, long nowMs) {
        rebalance.onJoinDeadline(group, nowMs);
    }

    public void onSyncDeadline(ClassicGroup group, long nowMs) {
        rebalance.onSyncDeadline(group, nowMs);
    }

    // ---- migration between group types

    /// Validates the fields of a JoinGroup request, independently of the group's type.
    public ErrorCode check(JoinGroupRequest request) {
        return joins.check(request);
    }

    /// Whether this member count is within the maximum size of a classic group.
    public boolean hasSeats(int count) {
        return count <= settings.maxSize();
    }

    /// Creates a classic group of these consumers, and starts a rebalance so that its leader computes an
    /// assignment.
    ///
    /// @param consumers at least one member; all must support a common protocol
    public void takeOver(Group group, int generation, List<ClassicMember> consumers, long nowMs) {
        var classic = new ClassicGroup(group, effects, nowMs);
        consumers.forEach(member -> classic.add(member, ClassicGroup.CONSUMER));
        classic.restore(
                generation,
                ClassicGroup.CONSUMER,
                classic.selectProtocol(),
                consumers.getFirst().id(),
                effects.timestampMs(nowMs));
        classic.restored();
        group.convert(classic);
        group.log().put(ClassicRecords.metadata(classic, classic.assignments()));
        consumers.forEach(member -> classic.extendSession(member, nowMs));
        rebalance.start(classic, nowMs);
    }

    /// Shuts down a group whose members have moved to another group type. Waiting members are made to rejoin.
    public void handOver(ClassicGroup group) {
        dismiss(group, ErrorCode.REBALANCE_IN_PROGRESS);
        group.members().forEach(member -> rebalance.endSession(group, member.id()));
        effects.cancel(Deadline.join(group.id()));
        rebalance.endSyncPhase(group);
        // Turns the completions of in-flight appends into no-ops.
        group.doom();
    }

    // ---- loading and resigning

    /// Replays a group metadata record.
    ///
    /// @param value null for a tombstone
    public void replay(GroupMetadataKey key, @Nullable Message value, String owner) {
        if (value instanceof GroupMetadataValue recorded) {
            var group = groups.findOrCreate(key.group(), Groups.UNKNOWN_TIME);
            var classic = new ClassicGroup(group, effects, Groups.UNKNOWN_TIME);
            ClassicRecords.restore(classic, recorded);
            group.adopt(owner);
            group.restore(classic);
        } else {
            groups.replayEnd(key.group(), ClassicGroup.class);
        }
    }

    /// Restarts the members' sessions, so that the time without a coordinator does not count against them.
    public void onLoaded(ClassicGroup group, long nowMs) {
        group.members().forEach(member -> group.extendSession(member, nowMs));
        if (group.members().size() > settings.maxSize()) {
            rebalance.start(group, nowMs);
        }
    }

    /// Fails all pending JoinGroup and SyncGroup requests with the error.
    public void dismiss(ClassicGroup group, ErrorCode error) {
        for (var member : group.members()) {
            member.takeJoin()
                    .ifPresent(waiting ->
                            effects.reply(waiting.token(), JoinReplies.refusal(member.id(), error, waiting.version())));
            member.takeSync().ifPresent(waiting -> effects.reply(waiting.token(), Rebalance.syncRefusal(error)));
        }
    }
}
