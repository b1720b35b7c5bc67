package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.Member;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareGroupDescribeResponse;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.highwater.broker.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Handles the requests and records of share groups.
public final class ShareProtocol {
    private final List<StateChange> changes = new ArrayList<>();
    private final ShareGroupContext around;

    /// @param settings returns the current settings of a group, by group id
    public ShareProtocol(Function<String, ShareSettings> settings, Topics topics, Groups groups, Effects effects) {
        this.around = new ShareGroupContext(groups, effects, topics, settings, changes::add);
    }

    public void onHeartbeat(ShareGroupHeartbeatRequest request, Caller caller, long nowMs) {
        new Heartbeats(around).on(request, caller, nowMs);
    }

    public OffsetRequests offsets() {
        return new OffsetRequests(around);
    }

    /// Replays one record, and ignores records of other group types.
    ///
    /// @param value null for a tombstone
    public void replay(Message key, @Nullable Message value, String owner) {
        if (value == null) {
            new ShareReplay(around).remove(key);
        } else {
            new ShareReplay(around).put(key, value, owner);
        }
    }

    // ---- the share coordinators

    public List<StateChange> takeChanges() {
        var taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    public void onChanged(StateChange change, ErrorCode error, long nowMs) {
        var register = find(change.groupId()).orElseThrow().register();
        if (error == ErrorCode.NONE) {
            register.onChanged(change, nowMs);
        } else {
            register.onFailed(error);
        }
    }

    /// Drops the state of deleted topics. Empty groups need this call; the others also do it on a heartbeat.
    public void dropDeletedTopics() {
        for (var group : around.groups().all()) {
            group.as(ShareGroup.class)
                    .filter(found -> !found.isDead())
                    .ifPresent(found -> found.planner().dropObsolete());
        }
    }

    // ---- admin queries

    public List<Partition> partitions(String groupId) {
        return find(groupId).map(ShareGroup::register).stream()
                .flatMap(register -> register.all().stream().filter(register::isInitialized))
                .toList();
    }

    public ShareGroupDescribeResponse.DescribedGroup describe(String groupId) {
        var described = new ShareGroupDescribeResponse.DescribedGroup().groupId(groupId);
        var group = find(groupId).orElse(null);
        if (group == null) {
            var refusal = around.notFound(groupId);
            return described.errorCode(refusal.error().code()).errorMessage(refusal.message());
        }
        return described
                .groupState(group.state())
                .groupEpoch(group.membershipState().epoch())
                .assignmentEpoch(group.membershipState().targetEpoch())
                .assignorName(SimpleAssignor.NAME)
                .members(group.membershipState().members().stream()
                        .map(this::describe)
                        .toList());
    }

    /// Describes a member. Deleted topics have no name, and are omitted.
    private ShareGroupDescribeResponse.Member describe(Member<Subscription, Partition> member) {
        var topics = Partition.byTopic(
                member.progress().assigned().keySet(),
                (id, indexes) -> around.topics()
                        .withId(id)
                        .map(topic -> new ShareGroupDescribeResponse.TopicPartitions()
                                .topicId(id)
                                .topicName(topic.name())
                                .partitions(indexes)));
        return new ShareGroupDescribeResponse.Member()
                .memberId(member.id())
                .rackId(member.details().rackId())
                .memberEpoch(member.progress().epoch())
                .clientId(member.details().clientId())
                .clientHost(member.details().clientHost())
                .subscribedTopicNames(member.details().topics())
                .assignment(new ShareGroupDescribeResponse.Assignment()
                        .topicPartitions(
                                topics.stream().flatMap(Optional::stream).toList()));
    }

    private Optional<ShareGroup> find(String groupId) {
        return around.groups().find(groupId, ShareGroup.class);
    }
}
