/// The transaction coordinator, which tracks each transactional id's producer, the partitions in its transaction, and
/// the transaction's outcome. Start at [io.highwater.broker.core.transaction.TransactionCoordinator].
@NullMarked
package io.highwater.broker.core.transaction;

import org.jspecify.annotations.NullMarked;
