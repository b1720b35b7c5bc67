package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.classic.ClassicGroupState.AwaitingJoins;
import io.highwater.broker.core.group.classic.ClassicGroupState.CompletingRebalance;
import io.highwater.broker.core.group.classic.ClassicGroupState.Dead;
import io.highwater.broker.core.group.classic.ClassicGroupState.Empty;
import io.highwater.broker.core.group.classic.ClassicGroupState.GatheringMembers;
import io.highwater.broker.core.group.classic.ClassicGroupState.Stable;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// Handles JoinGroup from a new member, from a known member that reports changes, or from a rejoining static member.
///
/// Sections: admission; new members; known members; rejoining static members.
final class JoinRequests {
    /// The maximum total size of a group's member metadata, in bytes. This is eight times the size of the largest
    /// group record that Apache Kafka writes by default.
    private static final long MAX_METADATA_SIZE = 8 * 1024 * 1024;

    /// Limits the work of comparing each protocol with those of all other members. Clients send only a few.
    private static final int MAX_PROTOCOLS = 100;

    /// The maximum length of the client id prefix in a member id, which must fit into a protocol string.
    private static final int MAX_PREFIX_LENGTH = 1_000;

    private static final String NO_MEMBER = "";

    private final ClassicSettings settings;
    private final RandomGenerator random;
    private final Groups groups;
    private final Rebalance rebalance;
    private final Effects effects;

    JoinRequests(
            ClassicSettings settings, RandomGenerator random, Groups groups, Rebalance rebalance, Effects effects) {
        this.settings = settings;
        this.random = random;
        this.groups = groups;
        this.rebalance = rebalance;
        this.effects = effects;
    }

    // ---- admission

    void on(JoinGroupRequest request, Caller caller, long nowMs) {
        var error = check(request);
        if (error != ErrorCode.NONE) {
            refuse(request.memberId(), error, caller);
        } else if (isUnknown(request)
                || groups.find(request.groupId(), ClassicGroup.class).isPresent()) {
            var group = groups.findOrCreate(request.groupId(), nowMs);
            group.adopt(caller.user());
            group.as(ClassicGroup.class)
                    .ifPresentOrElse(
                            classic -> admit(classic, request, caller, nowMs),
                            () -> refuse(NO_MEMBER, ErrorCode.INCONSISTENT_GROUP_PROTOCOL, caller));
            groups.removeIfUnused(group);
        } else {
            refuse(request.memberId(), ErrorCode.UNKNOWN_MEMBER_ID, caller);
        }
    }

    /// Validates the fields of a JoinGroup request, independently of the group.
    ErrorCode check(JoinGroupRequest request) {
        if (request.groupId().isEmpty()) {
            return ErrorCode.INVALID_GROUP_ID;
        }
        if (request.sessionTimeoutMs() < settings.minSessionTimeoutMs()
                || request.sessionTimeoutMs() > settings.maxSessionTimeoutMs()) {
            return ErrorCode.INVALID_SESSION_TIMEOUT;
        }
        return request.protocols().size() > MAX_PROTOCOLS ? ErrorCode.INCONSISTENT_GROUP_PROTOCOL : ErrorCode.NONE;
    }

    private void admit(ClassicGroup group, JoinGroupRequest request, Caller caller, long nowMs) {
        if (!hasRoomFor(group, request)) {
            turnAway(group, request, caller, nowMs);
        } else if (group.isDead()) {
            refuse(request.memberId(), ErrorCode.COORDINATOR_NOT_AVAILABLE, caller);
        } else if (!group.supports(request.protocolType(), request.protocols())) {
            refuse(request.memberId(), ErrorCode.INCONSISTENT_GROUP_PROTOCOL, caller);
        } else if (!groups.mayGrow(group.group(), growth(group, request, caller))) {
            // A new member gets an error that reaches the application; an existing member gets a retriable one.
            var isMember = group.hasMember(request.memberId());
            refuse(
                    request.memberId(),
                    isMember ? ErrorCode.COORDINATOR_NOT_AVAILABLE : ErrorCode.GROUP_MAX_SIZE_REACHED,
                    caller);
        } else if (isUnknown(request)) {
            welcomeStranger(group, request, caller, nowMs);
        } else if (group.isPending(request.memberId())) {
            add(group, request.memberId(), request, caller, nowMs);
        } else {
            rejoin(group, request, caller, nowMs);
        }
    }

    /// Returns the additional heap bytes that the join needs; 0 for a member that rejoins unchanged.
    private static long growth(ClassicGroup group, JoinGroupRequest request, Caller caller) {
        var known = group.member(group.staticMember(request.groupInstanceId()).orElse(request.memberId()));
        return ClassicMember.joining(request.memberId(), request, caller).bytes()
                - known.map(ClassicMember::bytes).orElse(0L);
    }

    private boolean hasRoomFor(ClassicGroup group, JoinGroupRequest request) {
        return hasSeatFor(group, request)
                && group.metadataSizeWithout(request.memberId()) + ClassicMember.metadataSize(request.protocols())
                        <= MAX_METADATA_SIZE;
    }

    private boolean hasSeatFor(ClassicGroup group, JoinGroupRequest request) {
        if (isUnknown(request) && group.pendingMembers().size() >= settings.maxSize()) {
            return false;
        }
        return switch (group.state()) {
            case Empty _, Dead _ -> true;
            case GatheringMembers _, AwaitingJoins _ ->
                group.member(request.memberId())
                                .map(ClassicMember::isAwaitingJoin)
                                .orElse(false)
                        || group.awaitingJoinCount() < settings.maxSize();
            case CompletingRebalance _, Stable _ ->
                group.hasMember(request.memberId())
                        || isReturning(group, request)
                        || group.members().size() < settings.maxSize();
        };
    }

    private static boolean isReturning(ClassicGroup group, JoinGroupRequest request) {
        return isUnknown(request)
                && group.staticMember(request.groupInstanceId()).isPresent();
    }

    private void turnAway(ClassicGroup group, JoinGroupRequest request, Caller caller, long nowMs) {
        refuse(NO_MEMBER, ErrorCode.GROUP_MAX_SIZE_REACHED, caller);
        rebalance.forget(group, request.memberId());
        rebalance.advance(group, nowMs);
    }

    // ---- new members

    private void welcomeStranger(ClassicGroup group, JoinGroupRequest request, Caller caller, long nowMs) {
        var instanceId = request.groupInstanceId();
        var memberId = prefix(instanceId == null ? caller.clientId() : instanceId) + "-" + randomId();
        var former = group.staticMember(instanceId);
        if (former.isPresent()) {
            replace(group, former.get(), memberId, request, caller, nowMs);
        } else if (JoinReplies.requiresMemberId(request, caller.version())) {
            group.addPending(memberId);
            rebalance.startSession(group, memberId, request.sessionTimeoutMs(), nowMs);
            refuse(memberId, ErrorCode.MEMBER_ID_REQUIRED, caller);
        } else {
            add(group, memberId, request, caller, nowMs);
        }
    }

    private void add(ClassicGroup group, String memberId, JoinGroupRequest request, Caller caller, long nowMs) {
        if (request.groupInstanceId() != null
                && group.staticMember(request.groupInstanceId()).isPresent()) {
            // The pending member claims an instance id that is already registered with another member id.
            refuse(memberId, ErrorCode.FENCED_INSTANCE_ID, caller);
            return;
        }
        var member = ClassicMember.joining(memberId, request, caller);
        member.awaitJoin(PendingRequest.of(caller));
        rebalance.memberCame(group);
        group.add(member, request.protocolType());
        rebalance.startSession(group, memberId, settings.newMemberJoinTimeoutMs(), nowMs);
        rebalance.startOrAdvance(group, nowMs);
    }

    private static String prefix(String name) {
        return name.codePointCount(0, name.length()) <= MAX_PREFIX_LENGTH
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MAX_PREFIX_LENGTH));
    }

    private String randomId() {
        // Member ids conventionally have the layout of a random (version 4) UUID.
        var high = (random.nextLong() & ~0xF000L) | 0x4000L;
        var low = (random.nextLong() >>> 2) | 0x8000_0000_0000_0000L;
        return new UUID(high, low).toString();
    }

    // ---- known members

    private void rejoin(ClassicGroup group, JoinGroupRequest request, Caller caller, long nowMs) {
        var error = group.check(request.memberId(), request.groupInstanceId());
        var member = group.member(request.memberId());
        if (error != ErrorCode.NONE || member.isEmpty()) {
            refuse(request.memberId(), error, caller);
        } else {
            rejoin(group, member.get(), request, caller, nowMs);
        }
    }

    private void rejoin(ClassicGroup group, ClassicMember member, JoinGroupRequest request, Caller caller, long nowMs) {
        switch (group.state()) {
            case GatheringMembers _, AwaitingJoins _ -> update(group, member, request, caller, nowMs);
            case CompletingRebalance _ -> {
                if (member.protocols().equals(request.protocols())) {
                    // The member may have missed the response to its first JoinGroup request.
                    effects.reply(caller.token(), JoinReplies.joined(group, member, caller.version()));
                } else {
                    update(group, member, request, caller, nowMs);
                }
            }
            case Stable _ -> {
                if (group.isLeader(member.id()) || !member.protocols().equals(request.protocols())) {
                    // The leader joins again when topics or partitions have changed.
                    update(group, member, request, caller, nowMs);
                } else {
                    effects.reply(caller.token(), JoinReplies.unchanged(group, member, caller.version()));
                }
            }
            case Empty _, Dead _ -> refuse(member.id(), ErrorCode.UNKNOWN_MEMBER_ID, caller);
        }
    }

    private void update(ClassicGroup group, ClassicMember member, JoinGroupRequest request, Caller caller, long nowMs) {
        update(member, request, caller);
        group.membersChanged();
        rebalance.startOrAdvance(group, nowMs);
    }

    private void update(ClassicMember member, JoinGroupRequest request, Caller caller) {
        member.update(
                request.protocols(),
                ClassicMember.rebalanceTimeoutMs(request, caller.version()),
                request.sessionTimeoutMs());
        member.awaitJoin(PendingRequest.of(caller))
                .ifPresent(repeated -> effects.reply(
                        repeated.token(),
                        JoinReplies.refusal(member.id(), ErrorCode.REBALANCE_IN_PROGRESS, repeated.version())));
    }

    // ---- rejoining static members

    private void replace(
            ClassicGroup group, String formerId, String memberId, JoinGroupRequest request, Caller caller, long nowMs) {
        var formerLeader = group.leader().orElse(NO_MEMBER);
        group.member(formerId).ifPresent(rebalance::fence);
        rebalance.endSession(group, formerId);
        var instanceId = request.groupInstanceId() == null ? "" : request.groupInstanceId();
        var member = group.replaceStaticMember(instanceId, formerId, memberId);
        var before = new Former(formerId, formerLeader, member);
        group.extendSession(member, nowMs);
        update(member, request, caller);
        if (group.state() instanceof Stable
                && group.selectProtocol().equals(group.protocol().orElse(""))) {
            keepAssignment(group, member, instanceId, before, caller);
        } else {
            rebalance.startOrAdvance(group, nowMs);
        }
    }

    /// Replaces a static member without a rebalance. The new member id must be in the log before it is used.
    private void keepAssignment(
            ClassicGroup group, ClassicMember member, String instanceId, Former former, Caller caller) {
        var generation = group.generation();
        group.log().attempt(List.of(ClassicRecords.metadata(group, group.assignments())), (error, doneMs) -> {
            var stillThere = group.member(member.id()).isPresent() && member.isAwaitingJoin(caller.token());
            if (!stillThere || group.generation() != generation || !(group.state() instanceof Stable)) {
                return; // A rebalance has started, and responds to the join.
            }
            member.takeJoin();
            if (error == ErrorCode.NONE) {
                group.extendSession(member, doneMs);
                var reply = JoinReplies.returned(group, member, former.leader(), caller.version());
                effects.reply(caller.token(), reply);
                return;
            }
            rebalance.endSession(group, member.id());
            var restored = group.replaceStaticMember(instanceId, member.id(), former.id());
            former.restore(restored);
            group.extendSession(restored, doneMs);
            refuse(NO_MEMBER, error, caller);
        });
    }

    /// The state of a static member before it rejoined.
    private record Former(
            String id,
            String leader,
            List<JoinGroupRequest.JoinGroupRequestProtocol> protocols,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs) {
        Former(String id, String leader, ClassicMember member) {
            this(id, leader, member.protocols(), member.rebalanceTimeoutMs(), member.sessionTimeoutMs());
        }

        void restore(ClassicMember member) {
            member.update(protocols, rebalanceTimeoutMs, sessionTimeoutMs);
        }
    }

    private static boolean isUnknown(JoinGroupRequest request) {
        return request.memberId().isEmpty();
    }

    private void refuse(String memberId, ErrorCode error, Caller caller) {
        effects.reply(caller.token(), JoinReplies.refusal(memberId, error, caller.version()));
    }
}
