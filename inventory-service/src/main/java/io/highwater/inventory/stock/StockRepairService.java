package io.highwater.inventory.stock;

import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.inventory.stock.Reservation.State;
import io.highwater.ledger.CountRepair;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.RepairRefusedException;
import io.highwater.ledger.ReservationEntry;
import io.highwater.ledger.ReservationRepair;
import io.highwater.ledger.SetTimes;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.participant.SagaSteps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reapplies the reservations and counts that were lost in a database restore, without sending replies. Each `repair`
/// method returns whether it changed anything.
@Component
public class StockRepairService {
    private final StockRepository stocks;
    private final ReservationRepository reservations;
    private final SagaSteps steps;
    private final Outbox outbox;

    StockRepairService(StockRepository stocks, ReservationRepository reservations, SagaSteps steps, Outbox outbox) {
        this.stocks = stocks;
        this.reservations = reservations;
        this.steps = steps;
        this.outbox = outbox;
    }

    @Transactional
    public boolean repair(ReservationRepair repair, Map<String, Instant> expectedSetAt) {
        var to = repair.to();
        var stored = reservations.findForUpdate(to.orderId());
        var state = stored.map(it -> ReservationEntry.State.valueOf(it.state().name()))
                .orElse(ReservationEntry.State.MISSING);
        if (state == to.state()) {
            return false;
        }
        if (state != repair.from()) {
            throw new RepairRefusedException("the reservation is %s by now".formatted(state));
        }
        var reservation = new Reservation(
                to.sagaId(), to.orderId(), State.valueOf(to.state().name()), to.quantities(), to.changedAt());
        // A restore loses a step together with its stock change. If no step is lost, only the row was deleted.
        if (restoreSteps(repair.replies()) || repair.replies().isEmpty() || stored.isPresent()) {
            var nothing = new Reservation(to.sagaId(), to.orderId(), State.RELEASED, Map.of(), to.changedAt());
            book(stored.orElse(nothing), reservation, expectedSetAt, to.changedAt());
        }
        stored.ifPresentOrElse(old -> old.copy(reservation), () -> reservations.save(reservation));
        return true;
    }

    /// Reapplies a count. Keeps the item's `countedAt`, because lost shipments must still be subtracted.
    @Transactional
    public boolean repair(CountRepair repair, Map<String, Instant> expectedSetAt) {
        var isNew = stocks.create(repair.sku(), 0) > 0;
        var stock = stocks.findForUpdate(List.of(repair.sku())).getFirst();
        var difference = repair.pieces() - stock.onHand() - stock.shipped();
        if (stock.countedAt().equals(repair.countedAt())
                || SetTimes.isSetLater(stock.countedAt(), expectedSetAt.get(repair.sku()), repair.countedAt())
                || (!isNew && difference == 0)) {
            return false;
        }
        stock.correct(difference, 0, 0);
        outbox.append(stock.changed());
        return true;
    }

    private void book(Reservation from, Reservation to, Map<String, Instant> expectedSetAt, Instant at) {
        var skus = new TreeSet<>(from.quantities().keySet());
        skus.addAll(to.quantities().keySet());
        var items = stocks.findForUpdate(skus);
        items.forEach(stock -> skus.remove(stock.sku()));
        if (!skus.isEmpty()) {
            throw new RepairRefusedException("%s is not known: count it, and repair again".formatted(skus.first()));
        }
        for (var stock : items) {
            var reserved = to.piecesIn(State.RESERVED, stock.sku()) - from.piecesIn(State.RESERVED, stock.sku());
            var shipped = to.piecesIn(State.SHIPPED, stock.sku()) - from.piecesIn(State.SHIPPED, stock.sku());
            // A later count already reflects this shipment or return in the pieces on hand.
            var isCounted = shipped != 0 && SetTimes.isSetLater(stock.countedAt(), expectedSetAt.get(stock.sku()), at);
            stock.correct(isCounted ? 0 : -shipped, reserved, shipped);
            outbox.append((isCounted ? stock.counted(stock.countedAt()) : stock.changed())
                    .withCorrelationId(to.orderId().toString()));
        }
    }

    /// Restores the saga steps of these replies, and returns whether any was missing.
    private boolean restoreSteps(List<LoggedMessage> replies) {
        var lost = false;
        for (var message : replies) {
            var reply = message.as(InventoryReply.class);
            lost |= reply instanceof StockReleased
                    ? steps.restoreCompensation(reply.sagaId(), stepOf(reply), message.id(), reply)
                    : steps.restore(reply.sagaId(), stepOf(reply), message.id(), reply);
        }
        return lost;
    }

    private static String stepOf(InventoryReply reply) {
        return switch (reply) {
            case StockReserved _, StockRejected _, StockReleased _ -> ReservationService.RESERVE;
            case StockReturned _ -> ReservationService.RETURN;
        };
    }
}
