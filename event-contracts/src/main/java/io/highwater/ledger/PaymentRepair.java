package io.highwater.ledger;

import java.util.List;

/// Overwrites a payment, and applies the difference to the customer's credit.
///
/// @param from the state that the payment must still have
/// @param replies the replies to store, so that a redelivered command is not executed again
public record PaymentRepair(PaymentEntry.State from, PaymentEntry to, List<LoggedMessage> replies) implements Repair {
    public PaymentRepair {
        if (to.state() == PaymentEntry.State.MISSING) {
            throw new IllegalArgumentException("a repair deletes no payment");
        }
        replies = List.copyOf(replies);
    }

    @Override
    public String key() {
        return to.key();
    }

    @Override
    public String describe() {
        return "change the payment of %s cents from %s to %s".formatted(to.amountCents(), from, to.state());
    }
}
