package io.highwater.listeners.internal.decode;

import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.outbox.UndecodableMessageException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Decodes the records of one listener into messages.
///
/// Thread-safety: any thread.
public interface RecordDecoder {
    /// Assigns an id to the records that need one. Must be called soon after the fetch, and before [#decode].
    ///
    /// @throws ServerUnavailableException if the cluster does not respond
    default void assignIds(List<ConsumerRecord<byte[], byte[]>> records) {}

    /// Decodes a record, or returns empty if no handler accepts its type.
    ///
    /// @throws UndecodableMessageException if the record is invalid
    /// @throws ServerUnavailableException if a deserializer cannot reach its schema registry
    Optional<Delivery> decode(ConsumerRecord<byte[], byte[]> record);

    /// Whether the record has a value, and says that it is of a type that a handler takes. Where this cannot be told,
    /// a record that cannot be decoded may be meant for another reader.
    default boolean isForAHandler(ConsumerRecord<byte[], byte[]> record) {
        return false;
    }
}
