package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.Progress;
import io.highwater.broker.core.group.membership.Roster;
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

/// Rebuilds share groups from their records. Compaction leaves the last record of each key, so any of them may come
/// first, and a tombstone may come for what was never seen.
record ShareReplay(Surroundings around) {
    void put(Message key, Message value, String owner) {
        Function<String, ShareGroup> group = groupId -> around.findOrCreate(groupId, owner, Groups.UNKNOWN_TIME);
        var roster = group.andThen(ShareGroup::roster);
        switch (key) {
            case ShareGroupMetadataKey of
            when value instanceof ShareGroupMetadataValue recorded ->
                roster.apply(of.groupId()).setEpoch(recorded.epoch(), recorded.metadataHash());
            case ShareGroupTargetAssignmentMetadataKey of
            when value instanceof ShareGroupTargetAssignmentMetadataValue recorded ->
                roster.apply(of.groupId()).setTargetEpoch(recorded.assignmentEpoch(), recorded.assignmentTimestamp());
            case ShareGroupMemberMetadataKey of
            when value instanceof ShareGroupMemberMetadataValue recorded ->
                roster.apply(of.groupId()).put(of.memberId(), subscription(recorded));
            case ShareGroupTargetAssignmentMemberKey of
            when value instanceof ShareGroupTargetAssignmentMemberValue recorded ->
                roster.apply(of.groupId()).setTarget(of.memberId(), target(recorded));
            case ShareGroupCurrentMemberAssignmentKey of
            when value instanceof ShareGroupCurrentMemberAssignmentValue recorded ->
                setProgress(roster.apply(of.groupId()), of.memberId(), recorded);
            case ShareGroupStatePartitionMetadataKey of
            when value instanceof ShareGroupStatePartitionMetadataValue recorded ->
                group.apply(of.groupId()).register().replay(recorded);
            default -> {}
        }
    }

    /// The other tombstones come in one batch with that of their member or group.
    void remove(Message key) {
        switch (key) {
            case ShareGroupMetadataKey of -> around.groups().replayEnd(of.groupId(), ShareGroup.class);
            case ShareGroupMemberMetadataKey of ->
                roster(of.groupId())
                        .ifPresent(roster -> roster.member(of.memberId()).ifPresent(roster::remove));
            case ShareGroupTargetAssignmentMemberKey of ->
                roster(of.groupId()).ifPresent(roster -> roster.setTarget(of.memberId(), null));
            default -> {}
        }
    }

    private Optional<Roster<Subscription, Partition>> roster(String groupId) {
        return around.groups().find(groupId, ShareGroup.class).map(ShareGroup::roster);
    }

    private static Subscription subscription(ShareGroupMemberMetadataValue recorded) {
        return new Subscription(
                recorded.rackId(), recorded.clientId(), recorded.clientHost(), recorded.subscribedTopicNames());
    }

    private static SortedSet<Partition> target(ShareGroupTargetAssignmentMemberValue recorded) {
        return Partition.of(recorded.topicPartitions(), topic -> topic.topicId(), topic -> topic.partitions());
    }

    private static void setProgress(
            Roster<Subscription, Partition> roster, String memberId, ShareGroupCurrentMemberAssignmentValue recorded) {
        var assigned = new TreeMap<Partition, Integer>();
        Partition.of(recorded.assignedPartitions(), topic -> topic.topicId(), topic -> topic.partitions())
                .forEach(partition -> assigned.put(partition, recorded.memberEpoch()));
        roster.setProgress(
                roster.member(memberId).orElseGet(() -> roster.put(memberId, Subscription.BLANK)),
                new Progress<>(
                        recorded.memberEpoch(),
                        recorded.previousMemberEpoch(),
                        Progress.State.STABLE,
                        assigned,
                        new TreeMap<>()));
    }
}
