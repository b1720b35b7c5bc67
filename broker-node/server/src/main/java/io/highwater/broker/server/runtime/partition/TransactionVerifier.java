package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import java.util.concurrent.CompletionStage;

/// Ensures for a leader that the transaction coordinator knows of the partition, and will therefore send a marker.
public interface TransactionVerifier {
    /// Returns the producer's transaction protocol version.
    TransactionVersion version();

    /// Adds the partition to the transaction in [TransactionVersion#V2], otherwise verifies that the producer has
    /// added it. Completes normally, on any thread, with `NONE` or the error that rejects the write.
    CompletionStage<ErrorCode> enlist(ProducerIdAndEpoch producer, Partition partition);
}
