package io.highwater.ledger;

import java.util.List;

/// Sets a payment, and books the difference on the customer's credit.
///
/// @param from    the state that it must still have
/// @param replies are stored, so that a command that comes again is not decided again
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
