package io.highwater.runner.shop.reconcile.rules;

import io.highwater.contracts.inventory.InventoryCommand;
import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReserveStock;
import io.highwater.contracts.inventory.ReturnStock;
import io.highwater.contracts.orders.CompleteReturn;
import io.highwater.contracts.orders.ConfirmOrder;
import io.highwater.contracts.orders.OrderCommand;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.orders.RejectReturn;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.contracts.orders.ShipOrder;
import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.CapturePayment;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentCommand;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.RefundPayment;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.OrderEntry.Status;
import io.highwater.ledger.SagaEntry;
import io.highwater.ledger.SagaRepair;
import io.highwater.ledger.SagaRepair.Action;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that a saga has applied all consumed messages, matches its logged commands, and is consistent with its order.
record SagaRules(OrderFacts facts, Type type) {
    private static final Type ORDER = new Type(
            "the saga",
            LedgerType.ORDER_SAGAS,
            OrderPlaced.class,
            PaymentCaptured.class,
            List.of(
                    ReserveStock.class,
                    AuthorizePayment.class,
                    CapturePayment.class,
                    ConfirmOrder.class,
                    ShipOrder.class),
            List.of(VoidPayment.class, ReleaseStock.class, RejectOrder.class),
            Status.PENDING,
            Status.CONFIRMED,
            Status.REJECTED);

    private static final Type RETURN = new Type(
            "the saga of the return",
            LedgerType.RETURN_SAGAS,
            ReturnRequested.class,
            PaymentRefunded.class,
            List.of(RefundPayment.class, ReturnStock.class, CompleteReturn.class),
            List.of(RejectReturn.class),
            Status.RETURNING,
            Status.RETURNED,
            Status.RETURN_REJECTED);

    /// @param pivot the reply after which the saga can no longer compensate
    /// @param started the order's status while the saga is undecided
    record Type(
            String name,
            LedgerType<SagaEntry, SagaRepair> ledger,
            Class<?> start,
            Class<?> pivot,
            List<Class<?>> forward,
            List<Class<?>> back,
            Status started,
            Status succeeded,
            Status failed) {}

    static SagaRules ofOrder(OrderFacts facts) {
        return new SagaRules(facts, ORDER);
    }

    static SagaRules ofReturn(OrderFacts facts) {
        return new SagaRules(facts, RETURN);
    }

    /// @param order the order's status, or `MISSING` to compare with the log only
    /// @param isRepaired whether a participant has a repair for this order
    Optional<Finding> check(Status order, boolean isRepaired) {
        var isErased = facts.entry(type.ledger())
                .filter(saga -> saga.state().equals(SagaEntry.ERASED))
                .isPresent();
        if (isErased || facts.isCleanedUp(type.ledger(), type.start())) {
            return Optional.empty();
        }
        // If the start event has expired, the first of two conflicting decisions may have expired too.
        return (facts.has(type.start()) ? againstLog(isRepaired) : Optional.<Finding>empty())
                .or(() -> againstOrder(order));
    }

    private Optional<Finding> againstLog(boolean isRepaired) {
        var id = loggedId();
        var saga = facts.entry(type.ledger()).orElse(null);
        if (saga == null) {
            return id.map(it -> rebuild("is missing, but the log has its commands", it))
                    .or(() -> isLostAtItsStart()
                            ? Optional.of(finding("has not started", Action.START, null))
                            : Optional.empty());
        }
        var needsRetry = isRepaired
                && !saga.hasEnded()
                && !Set.of("SUSPENDED", "WAITING").contains(saga.state());
        return id.flatMap(it -> deviation(saga, it).map(reason -> rebuild(reason, it)))
                .or(() -> needsRetry
                        ? Optional.of(Finding.repairable(
                                type.ledger(), type.name() + " waits at " + saga.step(), SagaRepair.retry(saga)))
                        : Optional.empty());
    }

    private Optional<String> deviation(SagaEntry saga, UUID loggedId) {
        if (!saga.sagaId().equals(loggedId)) {
            return Optional.of("was started a second time");
        }
        if (saga.failed() ? facts.has(type.pivot()) : type.back().stream().anyMatch(facts::has)) {
            return Optional.of("is %s, but in the log it has %s"
                    .formatted(saga.state(), saga.failed() ? "gone forward" : "turned back"));
        }
        return saga.awaitedCommands().stream()
                .map(UUID::toString)
                .filter(this::isReplyRead)
                .findAny()
                .map(_ -> "waits at %s, but the log has the reply".formatted(saga.step()));
    }

    private boolean isReplyRead(String commandId) {
        return facts.records().stream()
                .anyMatch(record ->
                        record.readBySagas() && record.message().causationId().equals(commandId));
    }

    /// Returns whether the saga was lost before any step took effect. Only then is a new saga id safe.
    private boolean isLostAtItsStart() {
        return facts.records(type.start()).anyMatch(LogRecord::readBySagas)
                && facts.loggedStatus() == type.started()
                && type.started().hasReached(facts.storedStatus())
                && (type.equals(RETURN) || facts.entry(LedgerType.RESERVATIONS).isEmpty());
    }

    /// Returns the logged saga id. Of two sagas, prefers the one whose command order-service executed, then one
    /// that got a reply. The ids come from different clocks, so their order only breaks ties.
    private Optional<UUID> loggedId() {
        var commands = Stream.concat(type.forward().stream(), type.back().stream())
                .flatMap(facts::records)
                .map(LogRecord::message)
                .toList();
        var obeyed = facts.records(OrderEvent.class)
                .map(record -> record.message().causationId())
                .toList();
        return commands.stream()
                .filter(command -> obeyed.contains(command.id().toString()))
                .findFirst()
                .map(SagaRules::sagaIdOf)
                .or(() -> leastSagaId(commands.stream().filter(this::isAnswered)))
                .or(() -> leastSagaId(commands.stream()));
    }

    private boolean isAnswered(LoggedMessage command) {
        return facts.records().stream()
                .anyMatch(record ->
                        record.message().causationId().equals(command.id().toString()));
    }

    private static Optional<UUID> leastSagaId(Stream<LoggedMessage> commands) {
        return commands.map(SagaRules::sagaIdOf).min(Comparator.naturalOrder());
    }

    private static UUID sagaIdOf(LoggedMessage command) {
        return switch (command.as(Object.class)) {
            case InventoryCommand it -> it.sagaId();
            case PaymentCommand it -> it.sagaId();
            case Object it -> ((OrderCommand) it).sagaId();
        };
    }

    private Optional<Finding> againstOrder(Status order) {
        var saga = facts.entry(type.ledger());
        var isDecided = order == type.failed() || order.hasReached(type.succeeded());
        boolean fits = saga.map(it ->
                        isDecided ? it.failed() == (order == type.failed()) : order == type.started() && !it.hasEnded())
                .orElse(!isDecided);
        return fits || order == Status.MISSING
                ? Optional.empty()
                : Optional.of(Finding.forOperator(
                        type.ledger(),
                        "%s is %s, but the order is %s"
                                .formatted(
                                        type.name(), saga.map(SagaEntry::state).orElse("MISSING"), order)));
    }

    private Finding rebuild(String reason, UUID sagaId) {
        return finding(reason, Action.REBUILD, sagaId);
    }

    private Finding finding(String reason, Action action, @Nullable UUID sagaId) {
        var messages = facts.records().stream().map(LogRecord::message).toList();
        return Finding.repairable(
                type.ledger(),
                type.name() + " " + reason,
                new SagaRepair(
                        facts.orderId(), action, facts.entry(type.ledger()), Optional.ofNullable(sagaId), messages));
    }
}
