package io.highwater.broker.core.transaction;

import io.highwater.broker.protocol.TopicPartition;
import java.util.List;

/// The actions that the host must execute: append the records, and write the markers only once those are committed. An
/// earlier marker could commit one partition of a transaction that the next coordinator aborts in the others.
public record TransactionEffects(List<TransactionRecord> records, List<Ending> endings) {
    /// A transaction whose outcome is decided. The host writes the marker to every partition, however long that
    /// takes, and then calls [TransactionCoordinator#onMarkersWritten].
    public record Ending(String transactionalId, TxnMarker marker, List<TopicPartition> partitions) {}
}
