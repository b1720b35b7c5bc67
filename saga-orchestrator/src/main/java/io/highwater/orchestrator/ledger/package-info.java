/// Exposes the sagas to `./highwater reconcile`.
@NullMarked
package io.highwater.orchestrator.ledger;

import org.jspecify.annotations.NullMarked;
