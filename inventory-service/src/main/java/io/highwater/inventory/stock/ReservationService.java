package io.highwater.inventory.stock;

import io.highwater.contracts.Topics;
import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.inventory.stock.Reservation.State;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.consume.EarlyMessageException;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.participant.SagaSteps;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reserves, releases, ships and restocks the items of orders, as a saga participant.
@Component
public class ReservationService {
    // The names of the steps in `saga_step`.
    static final String RESERVE = "reserve";
    static final String RETURN = "return";

    private static final Logger LOG = LoggerFactory.getLogger(ReservationService.class);

    private final StockRepository stocks;
    private final ReservationRepository reservations;
    private final SagaSteps steps;
    private final Outbox outbox;
    private final Expiry expiry;
    private final Clock clock;

    ReservationService(
            StockRepository stocks,
            ReservationRepository reservations,
            SagaSteps steps,
            Outbox outbox,
            Expiry reservationExpiry,
            Clock clock) {
        this.stocks = stocks;
        this.reservations = reservations;
        this.steps = steps;
        this.outbox = outbox;
        this.expiry = reservationExpiry;
        this.clock = clock;
    }

    /// Reserves all requested items or none. Reserves nothing if the release has arrived first.
    @Transactional
    public void reserve(UUID sagaId, UUID orderId, ReservationRequest request) {
        steps.executeOnce(sagaId, RESERVE, InventoryReply.class, () -> reserveOnce(sagaId, orderId, request));
    }

    private InventoryReply reserveOnce(UUID sagaId, UUID orderId, ReservationRequest request) {
        var items = stocks.findForUpdate(request.quantities().keySet());
        var shortage = new StockAvailability(items).shortageFor(request);
        if (shortage.isPresent()) {
            return reject(sagaId, orderId, shortage.get());
        }
        change(items, request.quantities(), Stock::reserve);
        add(sagaId, orderId, State.RESERVED, request.quantities());
        logAfterCommit("reserved", request.quantities());
        return new StockReserved(sagaId, orderId);
    }

    private InventoryReply reject(UUID sagaId, UUID orderId, StockAvailability.Shortage shortage) {
        add(sagaId, orderId, State.REJECTED, Map.of());
        AfterCommit.run(() -> LOG.atInfo()
                .addKeyValue("sku", shortage.sku())
                .addKeyValue("requested", shortage.requested())
                .addKeyValue("available", shortage.available())
                .log(
                        "out of stock: {} {} needed, {} available",
                        shortage.requested(),
                        shortage.sku(),
                        shortage.available()));
        return new StockRejected(sagaId, orderId, shortage.sku(), shortage.requested(), shortage.available());
    }

    /// Compensates a reservation: releases the order's stock, or blocks a reservation that arrives later.
    @Transactional
    public void release(UUID sagaId, UUID orderId) {
        // The reservation says what is held, whatever the step's outcome: an operator can book one for a skipped step.
        steps.compensate(Topics.SAGA_REPLIES, sagaId, RESERVE, InventoryReply.class, _ -> releaseOnce(sagaId, orderId));
    }

    private InventoryReply releaseOnce(UUID sagaId, UUID orderId) {
        var reservation = reservations.findForUpdate(orderId);
        if (reservation.isEmpty()) {
            add(sagaId, orderId, State.RELEASED, Map.of());
        } else {
            releaseItems(reservation.get());
        }
        return new StockReleased(sagaId, orderId);
    }

    private void releaseItems(Reservation reservation) {
        switch (reservation.state()) {
            case RESERVED -> {
                change(reservation, State.RELEASED, Stock::release);
                logAfterCommit("released", reservation.quantities());
            }
            case REJECTED, RELEASED -> LOG.atDebug().log("nothing to release");
            case SHIPPED, RETURNED ->
                throw new IllegalStateException("order %s was shipped".formatted(reservation.orderId()));
        }
    }

    /// Removes the reserved pieces of a shipped order from the stock.
    ///
    /// @throws EarlyMessageException if the reservation has not arrived yet
    @Transactional
    public void ship(UUID orderId) {
        var reservation = findUnlessDeleted(orderId);
        // The clean-up never deletes a reservation in the state RESERVED.
        var state = reservation.map(Reservation::state).orElse(State.SHIPPED);
        switch (state) {
            case RESERVED -> shipItems(reservation.orElseThrow());
            case SHIPPED, RETURNED -> LOG.atDebug().log("the stock is already shipped");
            case REJECTED, RELEASED -> LOG.atWarn().log("an order was shipped for which nothing is reserved");
        }
    }

    private void shipItems(Reservation reservation) {
        change(reservation, State.SHIPPED, Stock::ship);
        logAfterCommit("shipped", reservation.quantities());
    }

    /// Adds the pieces of a returned order back to the stock.
    ///
    /// @throws EarlyMessageException if the reservation has not arrived yet
    @Transactional
    public void restock(UUID sagaId, UUID orderId) {
        steps.executeOnce(sagaId, RETURN, InventoryReply.class, () -> restockOnce(sagaId, orderId));
    }

    private InventoryReply restockOnce(UUID sagaId, UUID orderId) {
        var reservation = findUnlessDeleted(orderId)
                .orElseThrow(() -> new IllegalStateException(
                        "the reservation of order %s was deleted after %s days: count its items, and skip the step"
                                .formatted(orderId, expiry.keep().toDays())));
        switch (reservation.state()) {
            case SHIPPED -> restockItems(reservation);
            // Commands and events use different topics, so the return has overtaken OrderShipped.
            case RESERVED -> {
                shipItems(reservation);
                restockItems(reservation);
            }
            case RETURNED -> LOG.atDebug().log("the items are already restocked");
            case REJECTED, RELEASED ->
                throw new IllegalStateException("the reservation of order %s is %s, so its items cannot be restocked"
                        .formatted(orderId, reservation.state()));
        }
        return new StockReturned(sagaId, orderId);
    }

    /// Locks the reservation. Returns empty only if the order is old enough for the clean-up to delete it.
    private Optional<Reservation> findUnlessDeleted(UUID orderId) {
        var reservation = reservations.findForUpdate(orderId);
        if (reservation.isEmpty() && !UuidV7.timeOf(orderId).isBefore(expiry.keptSince())) {
            throw new EarlyMessageException("order %s has no reservation yet".formatted(orderId));
        }
        return reservation;
    }

    private void restockItems(Reservation reservation) {
        change(reservation, State.RETURNED, Stock::restock);
        logAfterCommit("took back", reservation.quantities());
    }

    private void add(UUID sagaId, UUID orderId, State state, Map<String, Integer> quantities) {
        reservations.save(new Reservation(sagaId, orderId, state, quantities, clock.instant()));
    }

    private void change(Reservation reservation, State next, ObjIntConsumer<Stock> change) {
        var quantities = reservation.quantities();
        change(stocks.findForUpdate(quantities.keySet()), quantities, change);
        reservation.transitionTo(next, clock.instant());
    }

    private void change(List<Stock> items, Map<String, Integer> quantities, ObjIntConsumer<Stock> change) {
        for (var stock : items) {
            var onHand = stock.onHand();
            change.accept(stock, quantities.getOrDefault(stock.sku(), 0));
            outbox.append(stock.onHand() == onHand ? stock.changed() : stock.moved());
        }
    }

    private static void logAfterCommit(String what, Map<String, Integer> quantities) {
        var pieces = quantities.entrySet().stream()
                .map(item -> item.getValue() + " " + item.getKey())
                .collect(Collectors.joining(", "));
        AfterCommit.run(() -> LOG.info("{} {}", what, pieces));
    }
}
