/// Ledger entries and repairs, which the services exchange with `./highwater reconcile`. Needs no Spring.
@NullMarked
package io.highwater.ledger;

import org.jspecify.annotations.NullMarked;
