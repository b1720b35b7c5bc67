package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.MemberRecords;
import io.highwater.broker.core.group.state.CoordinatorRecord;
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

/// Builds the membership records of one share group, in Apache Kafka's format. [ShareReplay] reads them.
record ShareRecords(String groupId) implements MemberRecords<Subscription, Partition> {
    @Override
    public CoordinatorRecord groupEpoch(int epoch, long metadataHash) {
        return new CoordinatorRecord(
                new ShareGroupMetadataKey().groupId(groupId),
                new ShareGroupMetadataValue().epoch(epoch).metadataHash(metadataHash));
    }

    @Override
    public CoordinatorRecord targetEpoch(int epoch, long assignedAtMs) {
        return new CoordinatorRecord(
                new ShareGroupTargetAssignmentMetadataKey().groupId(groupId),
                new ShareGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(assignedAtMs));
    }

    @Override
    public CoordinatorRecord details(String memberId, @Nullable Subscription details) {
        var key = new ShareGroupMemberMetadataKey().groupId(groupId).memberId(memberId);
        if (details == null) {
            return CoordinatorRecord.tombstone(key);
        }
        return new CoordinatorRecord(
                key,
                new ShareGroupMemberMetadataValue()
                        .rackId(details.rackId())
                        .clientId(details.clientId())
                        .clientHost(details.clientHost())
                        .subscribedTopicNames(details.topics()));
    }

    @Override
    public CoordinatorRecord target(String memberId, @Nullable SortedSet<Partition> target) {
        var key = new ShareGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId);
        if (target == null) {
            return CoordinatorRecord.tombstone(key);
        }
        var topics = Partition.byTopic(
                target,
                (id, indexes) -> new ShareGroupTargetAssignmentMemberValue.TopicPartition()
                        .topicId(id)
                        .partitions(indexes));
        return new CoordinatorRecord(key, new ShareGroupTargetAssignmentMemberValue().topicPartitions(topics));
    }

    @Override
    public CoordinatorRecord progress(String memberId, @Nullable CurrentAssignment<Partition> progress) {
        var key = new ShareGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId);
        if (progress == null) {
            return CoordinatorRecord.tombstone(key);
        }
        var topics = Partition.byTopic(
                progress.assigned().keySet(),
                (id, indexes) -> new ShareGroupCurrentMemberAssignmentValue.TopicPartitions()
                        .topicId(id)
                        .partitions(indexes));
        return new CoordinatorRecord(
                key,
                new ShareGroupCurrentMemberAssignmentValue()
                        .memberEpoch(progress.epoch())
                        .previousMemberEpoch(progress.previousEpoch())
                        .state(progress.state().code())
                        .assignedPartitions(topics));
    }

    /// Returns the group's tombstones, which are written after those of the members.
    Stream<CoordinatorRecord> groupTombstones() {
        return Stream.of(
                CoordinatorRecord.tombstone(new ShareGroupTargetAssignmentMetadataKey().groupId(groupId)),
                CoordinatorRecord.tombstone(new ShareGroupStatePartitionMetadataKey().groupId(groupId)),
                CoordinatorRecord.tombstone(new ShareGroupMetadataKey().groupId(groupId)));
    }
}
