/// Shows the sagas to a reconciliation.
@NullMarked
package io.highwater.orchestrator.ledger;

import org.jspecify.annotations.NullMarked;
