package io.highwater.broker.core.transaction;

import io.highwater.broker.protocol.ProducerIdAndEpoch;

/// The commit or abort marker to write to each partition of a transaction.
///
/// @param producer the producer id and epoch; in [TransactionVersion#V2], the epoch after that of the records
public record TxnMarker(ProducerIdAndEpoch producer, boolean commits, TransactionVersion version) {}
