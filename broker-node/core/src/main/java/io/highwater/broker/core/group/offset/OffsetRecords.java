package io.highwater.broker.core.group.offset;

import io.highwater.broker.core.group.state.CommittedOffset;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.coordinator.OffsetCommitKey;
import io.highwater.broker.protocol.coordinator.OffsetCommitValue;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The records of committed offsets.
public final class OffsetRecords {
    private OffsetRecords() {}

    /// Replays one offset commit record.
    ///
    /// @param value null for a tombstone
    /// @param producerId the producer id of the record's transaction; negative if it is not transactional
    public static void replay(
            Groups groups, OffsetCommitKey key, @Nullable Message value, String owner, long producerId) {
        if (value instanceof OffsetCommitValue offset) {
            var group = groups.findOrCreate(key.group(), Groups.UNKNOWN_TIME);
            group.adopt(owner);
            groups.putOffset(
                    group, new TopicPartition(key.topic(), key.partition()), CommittedOffset.of(offset), producerId);
        } else {
            groups.find(key.group()).ifPresent(group -> {
                group.offsets().remove(key.topic(), key.partition());
                groups.removeIfUnused(group);
            });
        }
    }

    static CoordinatorRecord offset(Group group, TopicPartition partition, CommittedOffset offset) {
        var value = new OffsetCommitValue()
                .offset(offset.offset())
                .leaderEpoch(offset.leaderEpoch())
                .metadata(offset.metadata())
                .commitTimestamp(offset.commitTimestampMs())
                .expireTimestamp(offset.expireTimestampMs())
                .topicId(offset.topicId());
        return new CoordinatorRecord(key(group, partition), value);
    }

    static List<CoordinatorRecord> tombstones(Group group, List<TopicPartition> partitions) {
        return partitions.stream()
                .map(partition -> CoordinatorRecord.tombstone(key(group, partition)))
                .toList();
    }

    private static OffsetCommitKey key(Group group, TopicPartition partition) {
        return new OffsetCommitKey().group(group.id()).topic(partition.topic()).partition(partition.partition());
    }
}
