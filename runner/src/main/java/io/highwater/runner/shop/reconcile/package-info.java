/// Implements `./highwater reconcile`: reads the log and the ledgers, joins them on disk, and sends repairs. The entry
/// point is `Reconciler`.
@NullMarked
package io.highwater.runner.shop.reconcile;

import org.jspecify.annotations.NullMarked;
