/// Runs the transaction coordinators, and carries what they and the leaders of partitions tell each other.
///
/// ```
/// Produce ─► TransactionGate ─AddPartitionsToTxnManager─► TransactionCoordinatorShard ◄─ InitProducerId, EndTxn
///                  ▲                                            │
///                  └────────── TransactionMarkerChannel ────────┘
/// ```
@NullMarked
package io.highwater.broker.server.runtime.transaction;

import org.jspecify.annotations.NullMarked;
