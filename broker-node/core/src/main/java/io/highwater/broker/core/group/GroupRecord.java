package io.highwater.broker.core.group;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/// One record of `__consumer_offsets`, in Apache Kafka's format. [GroupRecordCodec] serializes it.
///
/// @param key a generated `…Key` message; keys are always written in version 0
/// @param keyType the record type, which is written before the key
/// @param value a generated `…Value` message, or null for a tombstone
/// @param valueVersion the schema version of the value, which is written before the value
/// @param owner the user that owns the group; not part of the key or the value
public record GroupRecord(
        Message key, short keyType, @Nullable Message value, short valueVersion, String owner) {
    /// Creates a record without a known owner.
    public GroupRecord(Message key, short keyType, @Nullable Message value, short valueVersion) {
        this(key, keyType, value, valueVersion, Budget.ANONYMOUS);
    }

    public GroupRecord ownedBy(String user) {
        return new GroupRecord(key, keyType, value, valueVersion, user);
    }
}
