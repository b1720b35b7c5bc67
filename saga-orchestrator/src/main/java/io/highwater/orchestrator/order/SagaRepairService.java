package io.highwater.orchestrator.order;

import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.orders.RejectReturn;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.RepairRefusedException;
import io.highwater.ledger.SagaEntry;
import io.highwater.ledger.SagaRepair;
import io.highwater.outbox.Envelope;
import io.highwater.saga.SagaRecovery;
import io.highwater.saga.SagaRecovery.LoggedSaga;
import io.highwater.saga.Sagas;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.Operation;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.StoredSaga;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/// Repairs order and return sagas after a database restore. Each repair returns whether it changed anything.
public record SagaRepairService(Sagas sagas, SagaViews views, SagaRecovery recovery) {
    /// The facts about a saga that are derived from the messages of a repair.
    private record Facts(String type, Optional<?> startData, Failure failure, boolean hasEnded) {
        Object data() {
            return startData.orElseThrow(() -> new RepairRefusedException("the messages lack the start of the saga"));
        }
    }

    public static SagaEntry entryOf(StoredSaga saga) {
        var state = saga.state();
        return new SagaEntry(
                UUID.fromString(saga.businessKey()),
                saga.id(),
                state.status().name(),
                state.status().isFinal() ? "" : state.openByUrgency().getFirst().step(),
                !state.failure().equals(Failure.NONE),
                state.awaitedCommands(saga.id()));
    }

    public boolean ofOrder(SagaRepair repair, String operator, String reason) {
        var cancellation = first(repair, CancellationRequested.class)
                .map(request -> request.operator() == null
                        ? new Failure(Failure.CANCELLED, OrderSaga.why(request))
                        : Failure.BY_OPERATOR);
        // A compensation command carries no failure reason, so the reason is inferred.
        var presumed = has(repair, ReleaseStock.class) || has(repair, VoidPayment.class)
                ? cancellation.orElse(new Failure(Failure.TIMED_OUT, "it was being compensated before a restore"))
                : Failure.NONE;
        var failure = first(repair, OrderRejected.class)
                .map(it -> new Failure(it.reason(), it.detail()))
                .or(() -> first(repair, RejectOrder.class).map(it -> new Failure(it.reason(), it.detail())))
                .orElse(presumed);
        var hasEnded = has(repair, OrderShipped.class) || has(repair, OrderRejected.class);
        var changed = apply(
                repair,
                new Facts(OrderSaga.TYPE, first(repair, OrderPlaced.class).map(PlacedOrder::of), failure, hasEnded),
                operator,
                reason);
        if (changed && !hasEnded) {
            cancellation.ifPresent(why -> sagas.cancel(OrderSaga.TYPE, repair.key(), why.detail()));
        }
        return changed;
    }

    public boolean ofReturn(SagaRepair repair, String operator, String reason) {
        var failure = first(repair, ReturnRejected.class)
                .map(it -> new Failure(it.reason(), it.detail()))
                .or(() -> first(repair, RejectReturn.class).map(it -> new Failure(it.reason(), it.detail())))
                .orElse(Failure.NONE);
        var hasEnded = has(repair, OrderReturned.class) || has(repair, ReturnRejected.class);
        return apply(
                repair,
                new Facts(ReturnSaga.TYPE, Optional.of(new ReturnedOrder(repair.orderId())), failure, hasEnded),
                operator,
                reason);
    }

    private boolean apply(SagaRepair repair, Facts facts, String operator, String reason) {
        return switch (repair.action()) {
            case START -> start(repair, facts);
            case REBUILD -> rebuild(repair, facts, operator, reason);
            // A saga that has advanced to another step refuses the retry.
            case RETRY ->
                repair.from()
                        .flatMap(saga -> sagas.operate(
                                saga.sagaId(), new Operation(Operation.Action.RETRY, saga.step(), operator, reason)))
                        .filter(Decision.Moved.class::isInstance)
                        .isPresent();
        };
    }

    private boolean start(SagaRepair repair, Facts facts) {
        var isMissing = views.get(facts.type(), repair.key()).isEmpty();
        if (isMissing) {
            sagas.start(facts.type(), repair.key(), facts.data());
        }
        return isMissing;
    }

    private boolean rebuild(SagaRepair repair, Facts facts, String operator, String reason) {
        var messages =
                repair.messages().stream().map(SagaRepairService::envelopeOf).toList();
        var logged = new LoggedSaga(
                repair.sagaId().orElseThrow(), facts.type(), repair.key(), facts.data(), messages, facts.failure());
        // A saga that changed since the check may be ahead of these messages, unless they include its end.
        Predicate<Optional<StoredSaga>> expected = stored -> stored.map(SagaRepairService::entryOf)
                        .equals(repair.from())
                || (facts.hasEnded()
                        && stored.filter(it -> !it.state().status().isFinal()).isPresent());
        var decision = recovery.rebuild(logged, expected, operator, reason);
        if (decision.orElse(null) instanceof Decision.Refused(var why)) {
            throw new RepairRefusedException(why);
        }
        return decision.isPresent();
    }

    /// Converts a logged message to an envelope with only the fields that a rebuild reads.
    private static Envelope envelopeOf(LoggedMessage message) {
        var payload = message.payload().getBytes(StandardCharsets.UTF_8);
        return new Envelope(
                message.id().toString(),
                message.type(),
                "",
                "",
                message.time(),
                "",
                message.causationId(),
                "",
                "",
                payload,
                "",
                0,
                0);
    }

    private static boolean has(SagaRepair repair, Class<?> type) {
        return repair.messages().stream().anyMatch(message -> message.is(type));
    }

    private static <T> Optional<T> first(SagaRepair repair, Class<T> type) {
        return repair.messages().stream()
                .filter(message -> message.is(type))
                .findFirst()
                .map(message -> message.as(type));
    }
}
