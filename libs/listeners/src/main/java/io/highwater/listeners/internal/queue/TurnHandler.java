package io.highwater.listeners.internal.queue;

import io.highwater.listeners.internal.retry.RecordFailure;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The work that the [Workers] of one consumer do with the records of a turn.
///
/// Thread-safety: any thread.
public interface TurnHandler {
    /// The records of one turn.
    ///
    /// @param attempt the number of this attempt, starting at 1
    /// @param generation the generation of the read model for which they were fetched; 0 for other listeners
    /// @param isRedrive whether the one record is that of a dead letter
    /// @param left the handler puts here the records of a batch that each need a turn of their own
    record Work(
            List<ConsumerRecord<byte[], byte[]>> records,
            int attempt,
            int generation,
            boolean isRedrive,
            Set<ConsumerRecord<byte[], byte[]>> left) {}

    /// Prepares a new worker's thread.
    void enterThread();

    /// Releases what was bound to a worker's thread, which is about to end.
    void leaveThread();

    /// Handles the records in one transaction, apart from those that it [leaves][Work#left].
    ///
    /// @return whether a handler was called. It is not for duplicates, unknown types and filtered records
    /// @throws RecordFailure if the records have not taken effect
    boolean handle(Work work);

    /// Runs [#handle] or [#explain] as the tenant of the records.
    ///
    /// @throws RecordFailure also if that tenant cannot be served
    boolean asTenantOf(Work work, BooleanSupplier turn);

    /// Classifies the failure of a turn whose [#handle] has not returned.
    RecordFailure explain(Work work, RuntimeException thrown);
}
