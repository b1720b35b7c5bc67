package io.highwater.broker.core.transaction;

import io.highwater.broker.protocol.TopicPartition;
import java.util.List;

/// What the host must do: append the records, and only when they are committed, write the markers. A marker before its
/// record could commit one partition of a transaction that the next coordinator aborts in the others.
public record TransactionEffects(List<TransactionRecord> records, List<Ending> endings) {
    /// A transaction whose end is decided. The host writes the marker to every partition, however long that takes, and
    /// then calls [TransactionCoordinator#onMarkersWritten].
    public record Ending(String transactionalId, TxnMarker marker, List<TopicPartition> partitions) {}
}
