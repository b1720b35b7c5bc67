package io.highwater.broker.core.transaction;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.transaction.TransactionLogKey;
import io.highwater.broker.protocol.transaction.TransactionLogValue;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One record of `__transaction_state`, in Apache Kafka's format: the complete state of one transactional id.
///
/// ```
/// key:   i16 record type │ key message
/// value: i16 version     │ value message
/// ```
///
/// @param value null for a tombstone
/// @param owner the user that owns the id; not part of the key or the value
public record TransactionRecord(
        String transactionalId, @Nullable TransactionLogValue value, String owner) {
    private static final short KIND = 0;
    private static final short KEY_VERSION = 0;
    private static final short VALUE_VERSION = 1;

    /// Creates a record without a known owner.
    public TransactionRecord(String transactionalId, @Nullable TransactionLogValue value) {
        this(transactionalId, value, Budget.ANONYMOUS);
    }

    public TransactionRecord ownedBy(String user) {
        return new TransactionRecord(transactionalId, value, user);
    }

    /// Reads a record, or returns empty for an unknown type, which a later version may add.
    ///
    /// @throws io.highwater.broker.protocol.wire.MalformedMessageException if the bytes are corrupt
    public static Optional<TransactionRecord> read(ByteBuf key, @Nullable ByteBuf value) {
        if (key.readShort() != KIND) {
            return Optional.empty();
        }
        var id = TransactionLogKey.read(new MessageReader(key), KEY_VERSION).transactionalId();
        if (value == null) {
            return Optional.of(new TransactionRecord(id, null));
        }
        var version = value.readShort();
        return Optional.of(new TransactionRecord(id, TransactionLogValue.read(new MessageReader(value), version)));
    }

    public byte[] keyBytes() {
        return MessageWriter.prefixed(KIND, new TransactionLogKey().transactionalId(transactionalId), KEY_VERSION);
    }

    /// Serializes the record's value, or returns null for a tombstone.
    public byte @Nullable [] valueBytes() {
        return value == null ? null : MessageWriter.prefixed(VALUE_VERSION, value, VALUE_VERSION);
    }
}
