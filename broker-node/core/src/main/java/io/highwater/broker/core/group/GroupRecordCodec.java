package io.highwater.broker.core.group;

import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMemberMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupPartitionMetadataKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupRegularExpressionKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMemberKey;
import io.highwater.broker.protocol.coordinator.ConsumerGroupTargetAssignmentMetadataKey;
import io.highwater.broker.protocol.coordinator.CoordinatorRecords;
import io.highwater.broker.protocol.coordinator.GroupMetadataKey;
import io.highwater.broker.protocol.coordinator.GroupMetadataValue;
import io.highwater.broker.protocol.coordinator.OffsetCommitKey;
import io.highwater.broker.protocol.coordinator.OffsetCommitValue;
import io.highwater.broker.protocol.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.highwater.broker.protocol.coordinator.ShareGroupMemberMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupStatePartitionMetadataKey;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.highwater.broker.protocol.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes the coordinator's records, in the format that Apache Kafka writes and its tools read:
///
/// ```
/// key:   i16 record type │ key message, version 0
/// value: i16 version     │ value message              (no value: tombstone)
/// ```
public final class GroupRecordCodec {
    /// The key type of offsets from very old brokers, which has the same key format.
    private static final short OLD_OFFSET_COMMIT = 0;

    private static final short KEY_VERSION = 0;

    private static final short GROUP_METADATA_VERSION = 3;
    private static final short OFFSET_COMMIT_VERSION = 4;

    /// The only value version that has an expiry timestamp.
    private static final short EXPIRING_OFFSET_COMMIT_VERSION = 1;

    private static final Set<Short> KNOWN = Set.of(
            OffsetCommitKey.API_KEY,
            GroupMetadataKey.API_KEY,
            ConsumerGroupMetadataKey.API_KEY,
            ConsumerGroupPartitionMetadataKey.API_KEY,
            ConsumerGroupMemberMetadataKey.API_KEY,
            ConsumerGroupTargetAssignmentMetadataKey.API_KEY,
            ConsumerGroupTargetAssignmentMemberKey.API_KEY,
            ConsumerGroupCurrentMemberAssignmentKey.API_KEY,
            ConsumerGroupRegularExpressionKey.API_KEY,
            ShareGroupMetadataKey.API_KEY,
            ShareGroupMemberMetadataKey.API_KEY,
            ShareGroupTargetAssignmentMetadataKey.API_KEY,
            ShareGroupTargetAssignmentMemberKey.API_KEY,
            ShareGroupCurrentMemberAssignmentKey.API_KEY,
            ShareGroupStatePartitionMetadataKey.API_KEY);

    private GroupRecordCodec() {}

    public static byte[] keyBytes(GroupRecord record) {
        return MessageWriter.prefixed(record.keyType(), record.key(), KEY_VERSION);
    }

    /// Serializes the record's value, or returns null for a tombstone.
    public static byte @Nullable [] valueBytes(GroupRecord record) {
        var value = record.value();
        return value == null ? null : MessageWriter.prefixed(record.valueVersion(), value, record.valueVersion());
    }

    /// Reads a record, or returns empty for an unsupported type, such as those of streams groups.
    ///
    /// @throws io.highwater.broker.protocol.wire.MalformedMessageException if the bytes are corrupt
    public static Optional<GroupRecord> read(ByteBuf key, @Nullable ByteBuf value) {
        var written = key.readShort();
        var kind = written == OLD_OFFSET_COMMIT ? OffsetCommitKey.API_KEY : written;
        if (!KNOWN.contains(kind)) {
            return Optional.empty();
        }
        var readKey = CoordinatorRecords.readKey(kind, new MessageReader(key), KEY_VERSION);
        if (value == null) {
            return Optional.of(new GroupRecord(readKey, kind, null, (short) 0));
        }
        var version = value.readShort();
        return Optional.of(new GroupRecord(
                readKey, kind, CoordinatorRecords.readValue(kind, new MessageReader(value), version), version));
    }

    /// Converts an entry to a record, with the value version that Apache Kafka writes.
    static GroupRecord record(CoordinatorRecord entry, String owner) {
        short version = switch (entry.value()) {
            case OffsetCommitValue offset ->
                offset.expireTimestamp() >= 0 ? EXPIRING_OFFSET_COMMIT_VERSION : OFFSET_COMMIT_VERSION;
            case GroupMetadataValue _ -> GROUP_METADATA_VERSION;
            case null, default -> 0;
        };
        return new GroupRecord(
                entry.key(),
                entry.key().apiKey(),
                entry.value(),
                version,
                entry.value() == null ? Budget.ANONYMOUS : owner);
    }
}
