package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.MemberRecords;
import io.highwater.broker.core.group.membership.Progress;
import io.highwater.broker.core.group.state.Entry;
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

/// The records of one consumer group, in Apache Kafka's format. [ConsumerReplay] reads them.
record ConsumerRecords(String groupId) implements MemberRecords<Subscriber, Partition> {
    @Override
    public Entry groupEpoch(int epoch, long metadataHash) {
        return new Entry(
                new ConsumerGroupMetadataKey().groupId(groupId),
                new ConsumerGroupMetadataValue().epoch(epoch).metadataHash(metadataHash));
    }

    @Override
    public Entry targetEpoch(int epoch, long assignedAtMs) {
        return new Entry(
                new ConsumerGroupTargetAssignmentMetadataKey().groupId(groupId),
                new ConsumerGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(assignedAtMs));
    }

    @Override
    public Entry details(String memberId, @Nullable Subscriber details) {
        var key = new ConsumerGroupMemberMetadataKey().groupId(groupId).memberId(memberId);
        if (details == null) {
            return Entry.tombstone(key);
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
        return new Entry(key, value);
    }

    private static ConsumerGroupMemberMetadataValue.ClassicMemberMetadata classic(Subscriber.Classic classic) {
        return new ConsumerGroupMemberMetadataValue.ClassicMemberMetadata()
                .sessionTimeoutMs(classic.sessionTimeoutMs())
                .supportedProtocols(classic.protocols().stream()
                        .map(one -> new ConsumerGroupMemberMetadataValue.ClassicProtocol()
                                .name(one.name())
                                .metadata(one.metadata()))
                        .toList());
    }

    @Override
    public Entry target(String memberId, @Nullable SortedSet<Partition> target) {
        var key = new ConsumerGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId);
        if (target == null) {
            return Entry.tombstone(key);
        }
        var topics = Partition.byTopic(
                target,
                (id, indexes) -> new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                        .topicId(id)
                        .partitions(indexes));
        return new Entry(key, new ConsumerGroupTargetAssignmentMemberValue().topicPartitions(topics));
    }

    @Override
    public Entry progress(String memberId, @Nullable Progress<Partition> progress) {
        var key = new ConsumerGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId);
        if (progress == null) {
            return Entry.tombstone(key);
        }
        var value = new ConsumerGroupCurrentMemberAssignmentValue()
                .memberEpoch(progress.epoch())
                .previousMemberEpoch(progress.previousEpoch())
                .state(progress.state().code())
                .assignedPartitions(withEpochs(progress.assigned()))
                .partitionsPendingRevocation(withEpochs(progress.revoking()));
        return new Entry(key, value);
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

    /// Without a version: each coordinator resolves a regular expression anew after it was loaded.
    Entry regex(String regex, List<String> topics, long nowMs) {
        return new Entry(
                regexKey(regex),
                new ConsumerGroupRegularExpressionValue().topics(topics).timestamp(nowMs));
    }

    Entry regexTombstone(String regex) {
        return Entry.tombstone(regexKey(regex));
    }

    private ConsumerGroupRegularExpressionKey regexKey(String regex) {
        return new ConsumerGroupRegularExpressionKey().groupId(groupId).regularExpression(regex);
    }

    /// What follows the tombstones of the members. Apache Kafka 4.0 may have written the partition counts.
    List<Entry> groupTombstones() {
        return List.of(
                Entry.tombstone(new ConsumerGroupTargetAssignmentMetadataKey().groupId(groupId)),
                Entry.tombstone(new ConsumerGroupPartitionMetadataKey().groupId(groupId)),
                Entry.tombstone(new ConsumerGroupMetadataKey().groupId(groupId)));
    }
}
