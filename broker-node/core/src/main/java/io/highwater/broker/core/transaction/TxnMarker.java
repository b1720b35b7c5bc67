package io.highwater.broker.core.transaction;

import io.highwater.broker.protocol.ProducerIdAndEpoch;

/// The end of a transaction, as each of its partitions has to record it.
///
/// @param producer in [TransactionVersion#V2] with the epoch after that of the transaction's records
public record TxnMarker(ProducerIdAndEpoch producer, boolean commits, TransactionVersion version) {}
