/// Runs the transaction coordinators, and carries the requests between them and the partition leaders.
///
/// ```
/// Produce ─► TransactionGate ─AddPartitionsToTxnManager─► TransactionCoordinatorShard ◄─ InitProducerId, EndTxn
///                  ▲                                            │
///                  └────────── TransactionMarkerChannel ────────┘
/// ```
@NullMarked
package io.highwater.broker.server.runtime.transaction;

import org.jspecify.annotations.NullMarked;
