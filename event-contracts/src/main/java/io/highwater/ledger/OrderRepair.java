package io.highwater.ledger;

import java.util.List;
import java.util.UUID;

/// Applies an order's missing events with their original ids and times, without publishing them again.
public record OrderRepair(UUID orderId, List<LoggedMessage> events) implements Repair {
    public OrderRepair {
        events = List.copyOf(events);
    }

    @Override
    public String key() {
        return orderId.toString();
    }

    @Override
    public String describe() {
        return "restore the order from its events";
    }
}
