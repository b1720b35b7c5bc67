package io.highwater.runner.shop.reconcile.rules;

import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.inventory.ReserveStock;
import io.highwater.contracts.inventory.StockLine;
import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.OrderEntry.Status;
import io.highwater.ledger.ReservationEntry;
import io.highwater.ledger.ReservationEntry.State;
import io.highwater.ledger.ReservationRepair;
import io.highwater.ledger.SetTimes;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks that a reservation reflects its logged replies and shipment, and is consistent with its order.
record ReservationRules(OrderFacts facts) {
    /// @param order the order's status, or `MISSING` to compare with the log only
    Optional<Finding> check(Status order) {
        if (facts.isCleanedUp(LedgerType.RESERVATIONS, StockReturned.class)) {
            return Optional.empty();
        }
        var stored = facts.entry(LedgerType.RESERVATIONS);
        var state = stored.map(ReservationEntry::state).orElse(State.MISSING);
        var logged = logged(state);
        if (!hasReached(state, logged)) {
            var target = target(logged);
            return Optional.of(new Finding(
                    LedgerType.RESERVATIONS,
                    "the reservation is %s, but the log says %s".formatted(state, logged),
                    target.map(to -> new ReservationRepair(state, to, facts.messages(InventoryReply.class))),
                    target.map(this::expectedCounts).orElse(Map.of())));
        }
        if (!fitting(order).contains(state)
                || (state == State.RESERVED && order.hasReached(Status.SHIPPED) && facts.isStalled())) {
            return Optional.of(Finding.forOperator(
                    LedgerType.RESERVATIONS, "the reservation is %s, but the order is %s".formatted(state, order)));
        }
        return stored.filter(_ -> state == State.RESERVED || state == State.SHIPPED)
                .flatMap(this::otherItems);
    }

    /// A shipment that inventory-service has not consumed is subtracted from any count, as its listener would do.
    private Map<String, Instant> expectedCounts(ReservationEntry target) {
        var counts = new HashMap<>(facts.countsBeforeMovement());
        if (target.state() == State.SHIPPED
                && facts.records(OrderShipped.class).noneMatch(LogRecord::readByInventory)) {
            target.quantities().keySet().forEach(sku -> counts.putIfAbsent(sku, SetTimes.ANY));
        }
        return counts;
    }

    private State logged(State stored) {
        var replies = facts.messages(InventoryReply.class);
        if (facts.has(StockReturned.class)) {
            return State.RETURNED;
        } else if (isShipmentDue() && (stored == State.RESERVED || facts.has(StockReserved.class))) {
            return State.SHIPPED;
        } else if (replies.isEmpty()) {
            return State.MISSING;
        } else if (replies.getFirst().is(StockRejected.class)) {
            return State.REJECTED;
        } else if (facts.has(StockReleased.class)) {
            return State.RELEASED;
        }
        // An operator who skipped the release step may have released the stock manually.
        return facts.isRejected() ? State.MISSING : State.RESERVED;
    }

    /// A shipment has no reply, so the consumer group's committed offset shows whether it was processed.
    private boolean isShipmentDue() {
        return facts.records(OrderShipped.class).anyMatch(record -> record.readByInventory() || facts.isStalled());
    }

    /// Returns whether the stored state is at least as advanced as the logged one. A return is never reverted.
    private boolean hasReached(State stored, State logged) {
        return stored == State.RETURNED
                || switch (logged) {
                    case MISSING -> true;
                    case RESERVED ->
                        stored == logged || stored == State.SHIPPED || (stored == State.RELEASED && !facts.isPaid());
                    case REJECTED, RELEASED -> stored == State.REJECTED || stored == State.RELEASED;
                    case SHIPPED, RETURNED -> stored == logged;
                };
    }

    /// Returns the reservation states that are possible while the order has this status.
    private static Set<State> fitting(Status order) {
        return switch (order) {
            case MISSING -> EnumSet.allOf(State.class);
            case PENDING -> EnumSet.complementOf(EnumSet.of(State.SHIPPED, State.RETURNED));
            case REJECTED -> EnumSet.of(State.MISSING, State.REJECTED, State.RELEASED);
            case CONFIRMED -> EnumSet.of(State.RESERVED);
            case SHIPPED, RETURN_REJECTED -> EnumSet.of(State.RESERVED, State.SHIPPED);
            case RETURNING -> EnumSet.of(State.RESERVED, State.SHIPPED, State.RETURNED);
            case RETURNED -> EnumSet.of(State.RETURNED);
        };
    }

    /// Returns the repaired entry, or empty if neither the log nor the stored reservation has the items.
    private Optional<ReservationEntry> target(State state) {
        var at = facts.messages(state == State.SHIPPED ? OrderShipped.class : InventoryReply.class).stream()
                .map(LoggedMessage::time)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        if ((state == State.REJECTED || state == State.RELEASED) && !facts.has(StockReserved.class)) {
            return facts.first(InventoryReply.class)
                    .map(it -> new ReservationEntry(facts.orderId(), it.sagaId(), Map.of(), state, at));
        }
        return facts.first(ReserveStock.class)
                .map(it -> new ReservationEntry(
                        facts.orderId(),
                        facts.first(StockReserved.class)
                                .map(StockReserved::sagaId)
                                .orElse(it.sagaId()),
                        quantitiesOf(it),
                        state,
                        at))
                .or(() -> facts.entry(LedgerType.RESERVATIONS)
                        .filter(it -> !it.quantities().isEmpty())
                        .map(it -> new ReservationEntry(it.orderId(), it.sagaId(), it.quantities(), state, at)));
    }

    private static Map<String, Integer> quantitiesOf(ReserveStock command) {
        return command.lines().stream().collect(Collectors.toMap(StockLine::sku, StockLine::quantity, Integer::sum));
    }

    private Optional<Finding> otherItems(ReservationEntry reservation) {
        return facts.entry(LedgerType.ORDERS)
                .filter(order -> !order.quantities().equals(reservation.quantities()))
                .map(order -> Finding.forOperator(
                        LedgerType.RESERVATIONS,
                        "the reservation has %s, but the order has %s"
                                .formatted(reservation.quantities(), order.quantities())));
    }
}
