package io.highwater.listeners.internal.queue;

import io.highwater.listeners.internal.retry.RecordFailure;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The work that the [Workers] of one consumer do with the records of a turn.
///
/// Thread-safety: any thread.
public interface TurnHandler {
    /// Prepares a new worker's thread.
    void enterThread();

    /// Releases what was bound to a worker's thread, which is about to end.
    void leaveThread();

    /// Handles the records in one transaction.
    ///
    /// @param attempt the number of this attempt, starting at 1
    /// @return whether a handler was called. It is not for duplicates, unknown types and filtered records
    /// @throws RecordFailure if the records have not taken effect
    boolean handle(List<ConsumerRecord<byte[], byte[]>> records, int attempt);

    /// Classifies the failure of a turn whose [#handle] has not returned.
    RecordFailure explain(RuntimeException thrown);
}
