package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.MembershipState;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.highwater.broker.protocol.coordinator.ShareGroupCurrentMemberAssignmentValue;
import io.highwater.broker.protocol.coordinator.ShareGroupMemberMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupMemberMetadataValue;
import io.highwater.broker.protocol.coordinator.ShareGroupMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupMetadataValue;
import io.highwater.broker.protocol.coordinator.ShareGroupStatePartitionMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupStatePartitionMetadataValue;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMemberValue;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMetadataValue;
import io.highwater.broker.protocol.wire.Message;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/// Rebuilds share groups from their records. Compaction keeps only the last record of each key, so records may arrive
/// in any order, and a tombstone may refer to an unknown key.
record ShareReplay(ShareGroupContext around) {
    void put(Message key, Message value, String owner) {
        Function<String, ShareGroup> group = groupId -> around.findOrCreate(groupId, owner, Groups.UNKNOWN_TIME);
        var membershipState = group.andThen(ShareGroup::membershipState);
        switch (key) {
            case ShareGroupMetadataKey of
            when value instanceof ShareGroupMetadataValue recorded ->
                membershipState.apply(of.groupId()).setEpoch(recorded.epoch(), recorded.metadataHash());
            case ShareGroupTargetAssignmentMetadataKey of
            when value instanceof ShareGroupTargetAssignmentMetadataValue recorded ->
                membershipState
                        .apply(of.groupId())
                        .setTargetEpoch(recorded.assignmentEpoch(), recorded.assignmentTimestamp());
            case ShareGroupMemberMetadataKey of
            when value instanceof ShareGroupMemberMetadataValue recorded ->
                membershipState.apply(of.groupId()).put(of.memberId(), subscription(recorded));
            case ShareGroupTargetAssignmentMemberKey of
            when value instanceof ShareGroupTargetAssignmentMemberValue recorded ->
                membershipState.apply(of.groupId()).setTarget(of.memberId(), target(recorded));
            case ShareGroupCurrentMemberAssignmentKey of
            when value instanceof ShareGroupCurrentMemberAssignmentValue recorded ->
                setProgress(membershipState.apply(of.groupId()), of.memberId(), recorded);
            case ShareGroupStatePartitionMetadataKey of
            when value instanceof ShareGroupStatePartitionMetadataValue recorded ->
                group.apply(of.groupId()).register().replay(recorded);
            default -> {}
        }
    }

    /// Replays a tombstone. Types not handled here are in the same batch as their member's or group's tombstone.
    void remove(Message key) {
        switch (key) {
            case ShareGroupMetadataKey of -> around.groups().replayEnd(of.groupId(), ShareGroup.class);
            case ShareGroupMemberMetadataKey of ->
                membershipState(of.groupId())
                        .ifPresent(membershipState ->
                                membershipState.member(of.memberId()).ifPresent(membershipState::remove));
            case ShareGroupTargetAssignmentMemberKey of ->
                membershipState(of.groupId())
                        .ifPresent(membershipState -> membershipState.setTarget(of.memberId(), null));
            default -> {}
        }
    }

    private Optional<MembershipState<Subscription, Partition>> membershipState(String groupId) {
        return around.groups().find(groupId, ShareGroup.class).map(ShareGroup::membershipState);
    }

    private static Subscription subscription(ShareGroupMemberMetadataValue recorded) {
        return new Subscription(
                recorded.rackId(), recorded.clientId(), recorded.clientHost(), recorded.subscribedTopicNames());
    }

    private static SortedSet<Partition> target(ShareGroupTargetAssignmentMemberValue recorded) {
        return Partition.of(recorded.topicPartitions(), topic -> topic.topicId(), topic -> topic.partitions());
    }

    private static void setProgress(
            MembershipState<Subscription, Partition> membershipState,
            String memberId,
            ShareGroupCurrentMemberAssignmentValue recorded) {
        var assigned = new TreeMap<Partition, Integer>();
        Partition.of(recorded.assignedPartitions(), topic -> topic.topicId(), topic -> topic.partitions())
                .forEach(partition -> assigned.put(partition, recorded.memberEpoch()));
        membershipState.setProgress(
                membershipState.member(memberId).orElseGet(() -> membershipState.put(memberId, Subscription.BLANK)),
                new CurrentAssignment<>(
                        recorded.memberEpoch(),
                        recorded.previousMemberEpoch(),
                        CurrentAssignment.State.STABLE,
                        assigned,
                        new TreeMap<>()));
    }
}
