package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.MemberRecords;
import io.highwater.broker.core.group.membership.Progress;
import io.highwater.broker.core.group.state.Entry;
import io.highwater.broker.protocol.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.highwater.broker.protocol.coordinator.ShareGroupCurrentMemberAssignmentValue;
import io.highwater.broker.protocol.coordinator.ShareGroupMemberMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupMemberMetadataValue;
import io.highwater.broker.protocol.coordinator.ShareGroupMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupMetadataValue;
import io.highwater.broker.protocol.coordinator.ShareGroupStatePartitionMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMemberValue;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMetadataValue;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The records of one share group's members, in Apache Kafka's format. [ShareReplay] reads them.
record ShareRecords(String groupId) implements MemberRecords<Subscription, Partition> {
    @Override
    public Entry groupEpoch(int epoch, long metadataHash) {
        return new Entry(
                new ShareGroupMetadataKey().groupId(groupId),
                new ShareGroupMetadataValue().epoch(epoch).metadataHash(metadataHash));
    }

    @Override
    public Entry targetEpoch(int epoch, long assignedAtMs) {
        return new Entry(
                new ShareGroupTargetAssignmentMetadataKey().groupId(groupId),
                new ShareGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(assignedAtMs));
    }

    @Override
    public Entry details(String memberId, @Nullable Subscription details) {
        var key = new ShareGroupMemberMetadataKey().groupId(groupId).memberId(memberId);
        if (details == null) {
            return Entry.tombstone(key);
        }
        return new Entry(
                key,
                new ShareGroupMemberMetadataValue()
                        .rackId(details.rackId())
                        .clientId(details.clientId())
                        .clientHost(details.clientHost())
                        .subscribedTopicNames(details.topics()));
    }

    @Override
    public Entry target(String memberId, @Nullable SortedSet<Partition> target) {
        var key = new ShareGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId);
        if (target == null) {
            return Entry.tombstone(key);
        }
        var topics = Partition.byTopic(
                target,
                (id, indexes) -> new ShareGroupTargetAssignmentMemberValue.TopicPartition()
                        .topicId(id)
                        .partitions(indexes));
        return new Entry(key, new ShareGroupTargetAssignmentMemberValue().topicPartitions(topics));
    }

    @Override
    public Entry progress(String memberId, @Nullable Progress<Partition> progress) {
        var key = new ShareGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId);
        if (progress == null) {
            return Entry.tombstone(key);
        }
        var topics = Partition.byTopic(
                progress.assigned().keySet(),
                (id, indexes) -> new ShareGroupCurrentMemberAssignmentValue.TopicPartitions()
                        .topicId(id)
                        .partitions(indexes));
        return new Entry(
                key,
                new ShareGroupCurrentMemberAssignmentValue()
                        .memberEpoch(progress.epoch())
                        .previousMemberEpoch(progress.previousEpoch())
                        .state(progress.state().code())
                        .assignedPartitions(topics));
    }

    /// What follows the tombstones of the members.
    Stream<Entry> groupTombstones() {
        return Stream.of(
                Entry.tombstone(new ShareGroupTargetAssignmentMetadataKey().groupId(groupId)),
                Entry.tombstone(new ShareGroupStatePartitionMetadataKey().groupId(groupId)),
                Entry.tombstone(new ShareGroupMetadataKey().groupId(groupId)));
    }
}
