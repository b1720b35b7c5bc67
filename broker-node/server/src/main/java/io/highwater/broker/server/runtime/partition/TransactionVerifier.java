package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import java.util.concurrent.CompletionStage;

/// Ensures for a leader that the transaction coordinator knows of the partition, and will therefore send a marker.
public interface TransactionVerifier {
    /// The protocol that the producer speaks.
    TransactionVersion version();

    /// Asks the coordinator: to add the partition in [TransactionVersion#V2], else whether the producer has added it.
    /// Completes normally, on any thread, with `NONE` or the reason why the producer may not write.
    CompletionStage<ErrorCode> enlist(ProducerIdAndEpoch producer, Partition partition);
}
