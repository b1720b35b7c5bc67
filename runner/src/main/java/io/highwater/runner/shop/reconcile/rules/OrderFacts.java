package io.highwater.runner.shop.reconcile.rules;

import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReturnStock;
import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.contracts.orders.CompleteReturn;
import io.highwater.contracts.orders.ConfirmOrder;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.orders.RejectReturn;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.contracts.orders.ShipOrder;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.PaymentReply;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.contracts.payments.RefundDeclined;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.ledger.Entry;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.OrderEntry;
import io.highwater.ledger.OrderEntry.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// An order's ledger entries and its effective messages. A restored service may have made a second, conflicting
/// decision. A confirmation then wins, because the goods have been shipped; next any other outcome that the customer
/// was notified of; and otherwise the first reply to a command.
final class OrderFacts {
    private static final Map<Class<?>, Status> STATUSES = Map.of(
            OrderPlaced.class,
            Status.PENDING,
            OrderRejected.class,
            Status.REJECTED,
            OrderConfirmed.class,
            Status.CONFIRMED,
            OrderShipped.class,
            Status.SHIPPED,
            ReturnRequested.class,
            Status.RETURNING,
            OrderReturned.class,
            Status.RETURNED,
            ReturnRejected.class,
            Status.RETURN_REJECTED);

    /// The messages that belong to each of the four outcomes.
    private static final Map<Status, List<Class<?>>> OUTCOMES = Map.of(
            Status.CONFIRMED,
                    List.of(
                            PaymentCaptured.class,
                            ConfirmOrder.class,
                            OrderConfirmed.class,
                            ShipOrder.class,
                            OrderShipped.class),
            Status.REJECTED,
                    List.of(
                            StockRejected.class,
                            PaymentDeclined.class,
                            VoidPayment.class,
                            PaymentVoided.class,
                            ReleaseStock.class,
                            StockReleased.class,
                            RejectOrder.class,
                            OrderRejected.class),
            Status.RETURNED,
                    List.of(
                            PaymentRefunded.class,
                            ReturnStock.class,
                            StockReturned.class,
                            CompleteReturn.class,
                            OrderReturned.class),
            Status.RETURN_REJECTED, List.of(RefundDeclined.class, RejectReturn.class, ReturnRejected.class));

    private final Evidence evidence;
    private final Rules rules;
    private final List<Status> announced;
    private final List<LogRecord> records;
    private final Optional<Status> outcome;

    OrderFacts(Evidence evidence, Rules rules) {
        this.evidence = evidence;
        this.rules = rules;
        this.records = new ArrayList<>(evidence.records());
        this.announced = statuses().toList();
        this.outcome = settle(Status.CONFIRMED, Status.REJECTED, PaymentCaptured.class);
        settle(Status.RETURNED, Status.RETURN_REJECTED, PaymentRefunded.class);
        var answered = new HashSet<String>();
        records.removeIf(record ->
                isReply(record.message()) && !answered.add(record.message().causationId()));
    }

    UUID orderId() {
        return UUID.fromString(evidence.subject().key());
    }

    <E extends Entry> Optional<E> entry(LedgerType<E, ?> ledger) {
        return evidence.entry(ledger);
    }

    /// Returns whether the ledger has no entry and its clean-up may have deleted it.
    ///
    /// @param change the type of message that indicates a later update of the entry
    boolean isCleanedUp(LedgerType<?, ?> ledger, Class<?> change) {
        var keptSince = rules.keptSince(ledger);
        return entry(ledger).isEmpty()
                && placedAt().isBefore(keptSince)
                && records(change).allMatch(record -> record.message().time().isBefore(keptSince));
    }

    Status storedStatus() {
        return entry(LedgerType.ORDERS).map(OrderEntry::status).orElse(Status.MISSING);
    }

    /// Returns the most advanced status in the log.
    Status loggedStatus() {
        return statuses().reduce(Status.MISSING, (furthest, next) -> next.hasReached(furthest) ? next : furthest);
    }

    /// Returns whether the first logged outcome is a rejection; false if `OrderPlaced` is no longer in the log.
    boolean wasRejectedFirst() {
        return has(OrderPlaced.class)
                && announced.stream()
                        .filter(status -> status != Status.PENDING)
                        .findFirst()
                        .equals(Optional.of(Status.REJECTED));
    }

    boolean isPaid() {
        return outcome.equals(Optional.of(Status.CONFIRMED));
    }

    boolean isRejected() {
        return outcome.equals(Optional.of(Status.REJECTED));
    }

    /// Returns the time of the last message or status change. A resent command has the same id, and does not count.
    Instant lastProgress() {
        return Stream.concat(
                        records.stream().map(record -> record.message().time()),
                        entry(LedgerType.ORDERS).map(OrderEntry::changedAt).stream())
                .max(Comparator.naturalOrder())
                .orElse(placedAt());
    }

    boolean isStalled() {
        return lastProgress().isBefore(rules.stalledBefore());
    }

    /// Returns each item's expected count timestamp, which holds unless the item was recounted after the movement.
    /// If the restore also lost counts, this is the earlier timestamp that it left.
    Map<String, Instant> countsBeforeMovement() {
        var counts = new HashMap<String, Instant>();
        evidence.movements()
                .forEach(it -> counts.put(it.sku(), rules.replacedCounts().getOrDefault(it.sku(), it.countedAt())));
        return counts;
    }

    List<LogRecord> records() {
        return records;
    }

    Stream<LogRecord> records(Class<?> kind) {
        return records.stream().filter(record -> record.message().is(kind));
    }

    List<LoggedMessage> messages(Class<?> kind) {
        return records(kind).map(LogRecord::message).toList();
    }

    boolean has(Class<?> kind) {
        return records(kind).findAny().isPresent();
    }

    <T> Optional<T> first(Class<T> kind) {
        return records(kind).findFirst().map(record -> record.message().as(kind));
    }

    /// Extracts the placement time from the order id's timestamp prefix.
    private Instant placedAt() {
        return Instant.ofEpochMilli(orderId().getMostSignificantBits() >>> 16);
    }

    private Stream<Status> statuses() {
        return records(OrderEvent.class)
                .flatMap(record -> STATUSES.entrySet().stream()
                        .filter(event -> record.message().is(event.getKey()))
                        .map(Map.Entry::getValue));
    }

    /// Determines which of two outcomes applies, if any, and drops the messages of the other.
    ///
    /// @param pivot the reply after which only success is possible
    private Optional<Status> settle(Status success, Status failure, Class<?> pivot) {
        var told = Stream.concat(Stream.of(storedStatus()), announced.stream()).toList();
        var decided = Stream.of(success, failure)
                .filter(end -> told.stream().anyMatch(status -> status.hasReached(end)))
                .findFirst()
                .or(() -> Optional.of(success).filter(_ -> has(pivot)));
        decided.map(status -> OUTCOMES.get(status == success ? failure : success))
                .ifPresent(others -> records.removeIf(record -> others.stream().anyMatch(record.message()::is)));
        return decided;
    }

    private static boolean isReply(LoggedMessage message) {
        return !message.causationId().isEmpty() && (message.is(InventoryReply.class) || message.is(PaymentReply.class));
    }
}
