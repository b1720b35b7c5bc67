/// What the services and `./highwater reconcile` exchange: the entries of ledgers, and repairs. Needs no Spring.
@NullMarked
package io.highwater.ledger;

import org.jspecify.annotations.NullMarked;
