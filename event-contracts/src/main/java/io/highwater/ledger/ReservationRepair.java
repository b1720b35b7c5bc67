package io.highwater.ledger;

import java.util.List;
import java.util.TreeMap;

/// Overwrites a reservation, and applies the difference to the stock of its items.
///
/// @param from the state that the reservation must still have
/// @param replies the replies to store, so that a redelivered command is not executed again
public record ReservationRepair(ReservationEntry.State from, ReservationEntry to, List<LoggedMessage> replies)
        implements Repair {
    public ReservationRepair {
        if (to.state() == ReservationEntry.State.MISSING) {
            throw new IllegalArgumentException("a repair deletes no reservation");
        }
        replies = List.copyOf(replies);
    }

    @Override
    public String key() {
        return to.key();
    }

    @Override
    public String describe() {
        var items = to.quantities().isEmpty() ? "" : " of " + new TreeMap<>(to.quantities());
        return "change the reservation%s from %s to %s".formatted(items, from, to.state());
    }
}
