/// Ledger support that the shop's services share.
@NullMarked
package io.highwater.ledger.internal;

import org.jspecify.annotations.NullMarked;
