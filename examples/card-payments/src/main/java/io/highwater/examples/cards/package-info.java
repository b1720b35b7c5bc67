/// Sells tickets, with a saga whose first step charges a card at a payment provider.
@NullMarked
package io.highwater.examples.cards;

import org.jspecify.annotations.NullMarked;
