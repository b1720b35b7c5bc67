package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.membership.MemberRecords;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.protocol.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupCurrentMemberAssignmentValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMemberMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMemberMetadataValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMetadataValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupPartitionMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupRegularExpressionKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupRegularExpressionValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMemberKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMemberValue;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMetadataValue;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// Builds the records of one consumer group, in Apache Kafka's format. [ConsumerReplay] reads them.
record ConsumerRecords(String groupId) implements MemberRecords<ConsumerMemberMetadata, Partition> {
    @Override
    public CoordinatorRecord groupEpoch(int epoch, long metadataHash) {
        return new CoordinatorRecord(
                new ConsumerGroupMetadataKey().groupId(groupId),
                new ConsumerGroupMetadataValue().epoch(epoch).metadataHash(metadataHash));
    }

    @Override
    public CoordinatorRecord targetEpoch(int epoch, long assignedAtMs) {
        return new CoordinatorRecord(
                new ConsumerGroupTargetAssignmentMetadataKey().groupId(groupId),
                new ConsumerGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(assignedAtMs));
    }

    @Override
    public CoordinatorRecord details(String memberId, @Nullable ConsumerMemberMetadata details) {
        var key = new ConsumerGroupMemberMetadataKey().groupId(groupId).memberId(memberId);
        if (details == null) {
            return CoordinatorRecord.tombstone(key);
        }
        var value = new ConsumerGroupMemberMetadataValue()
                .instanceId(details.instanceId())
                .rackId(details.rackId())
                .clientId(details.clientId())
                .clientHost(details.clientHost())
                .subscribedTopicNames(details.topics())
                .subscribedTopicRegex(details.regex())
                .rebalanceTimeoutMs(details.rebalanceTimeoutMs())
                .serverAssignor(details.assignor())
                .classicMemberMetadata(details.classic() == null ? null : classic(details.classic()));
        return new CoordinatorRecord(key, value);
    }

    private static ConsumerGroupMemberMetadataValue.ClassicMemberMetadata classic(
            ConsumerMemberMetadata.Classic classic) {
        return new ConsumerGroupMemberMetadataValue.ClassicMemberMetadata()
                .sessionTimeoutMs(classic.sessionTimeoutMs())
                .supportedProtocols(classic.protocols().stream()
                        .map(one -> new ConsumerGroupMemberMetadataValue.ClassicProtocol()
                                .name(one.name())
                                .metadata(one.metadata()))
                        .toList());
    }

    @Override
    public CoordinatorRecord target(String memberId, @Nullable SortedSet<Partition> target) {
        var key = new ConsumerGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId);
        if (target == null) {
            return CoordinatorRecord.tombstone(key);
        }
        var topics = Partition.byTopic(
                target,
                (id, indexes) -> new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                        .topicId(id)
                        .partitions(indexes));
        return new CoordinatorRecord(key, new ConsumerGroupTargetAssignmentMemberValue().topicPartitions(topics));
    }

    @Override
    public CoordinatorRecord progress(String memberId, @Nullable CurrentAssignment<Partition> progress) {
        var key = new ConsumerGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId);
        if (progress == null) {
            return CoordinatorRecord.tombstone(key);
        }
        var value = new ConsumerGroupCurrentMemberAssignmentValue()
                .memberEpoch(progress.epoch())
                .previousMemberEpoch(progress.previousEpoch())
                .state(progress.state().code())
                .assignedPartitions(withEpochs(progress.assigned()))
                .partitionsPendingRevocation(withEpochs(progress.revoking()));
        return new CoordinatorRecord(key, value);
    }

    private static List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> withEpochs(
            SortedMap<Partition, Integer> epochs) {
        return Partition.byTopic(
                epochs.keySet(),
                (id, indexes) -> new ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions()
                        .topicId(id)
                        .partitions(indexes)
                        .assignmentEpochs(indexes.stream()
                                .map(index -> epochs.get(new Partition(id, index)))
                                .toList()));
    }

    /// Returns the record of a resolved regex. It has no version, as each coordinator resolves again after loading.
    CoordinatorRecord regex(String regex, List<String> topics, long nowMs) {
        return new CoordinatorRecord(
                regexKey(regex),
                new ConsumerGroupRegularExpressionValue().topics(topics).timestamp(nowMs));
    }

    CoordinatorRecord regexTombstone(String regex) {
        return CoordinatorRecord.tombstone(regexKey(regex));
    }

    private ConsumerGroupRegularExpressionKey regexKey(String regex) {
        return new ConsumerGroupRegularExpressionKey().groupId(groupId).regularExpression(regex);
    }

    /// Returns the tombstones to write after the members'. Apache Kafka 4.0 may have written partition metadata.
    List<CoordinatorRecord> groupTombstones() {
        return List.of(
                CoordinatorRecord.tombstone(new ConsumerGroupTargetAssignmentMetadataKey().groupId(groupId)),
                CoordinatorRecord.tombstone(new ConsumerGroupPartitionMetadataKey().groupId(groupId)),
                CoordinatorRecord.tombstone(new ConsumerGroupMetadataKey().groupId(groupId)));
    }
}
