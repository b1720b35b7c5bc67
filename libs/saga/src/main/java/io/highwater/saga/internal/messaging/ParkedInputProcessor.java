package io.highwater.saga.internal.messaging;

import io.highwater.outbox.LogText;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.execution.SagaTracing;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.ParkedInputs;
import io.highwater.saga.internal.store.SagaStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Delivers the parked inputs that this instance can handle, one transaction each, and reports why others wait.
///
/// Thread-safety: any thread.
public final class ParkedInputProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(ParkedInputProcessor.class);
    private static final int MAX_PER_RUN = 1_000;

    private final SagaStore store;
    private final ParkedInputs parked;
    private final SagaDefinitionRegistry definitions;
    private final SagaInputQueue inputQueue;
    private final SagaMessageRouter router;
    private final SagaTracing trace;
    private final TransactionOperations transactions;
    private final Duration keepEarly;

    /// @param isComplete false if the batch was full, so that more inputs may be deliverable
    /// @param waitingFor describes what the remaining inputs wait for
    public record Result(boolean isComplete, List<String> waitingFor) {}

    public ParkedInputProcessor(
            SagaStore store,
            ParkedInputs parked,
            SagaDefinitionRegistry definitions,
            SagaInputQueue inputQueue,
            SagaMessageRouter router,
            SagaTracing trace,
            TransactionOperations transactions,
            Duration keepEarly) {
        this.store = store;
        this.parked = parked;
        this.definitions = definitions;
        this.inputQueue = inputQueue;
        this.router = router;
        this.trace = trace;
        this.transactions = transactions;
        this.keepEarly = keepEarly;
    }

    /// Delivers one batch of parked inputs, and deletes expired ones. Throws if the database is down.
    public Result run(Instant now) {
        if (parked.isEmpty()) {
            return new Result(true, List.of());
        }
        transactions.executeWithoutResult(transaction -> parked.resumeDue(now));
        var deliverable = parked.deliverable(
                definitions.versions(), definitions.messageTypes().routes(), now, MAX_PER_RUN);
        deliverable.forEach(next -> deliver(next, deliverable.size() == MAX_PER_RUN, now));
        for (var input : transactions.execute(_ -> parked.deleteUnclaimed(now.minus(keepEarly)))) {
            LOG.warn(
                    "deleted the parked input {}, whose saga has not started within highwater.saga.keep-early",
                    LogText.of(input));
        }
        transactions.executeWithoutResult(
                transaction -> parked.deferEarly(now.minus(SagaInputQueue.USUAL_DELAY), now, keepEarly));
        var waitingFor = parked.held(now.minus(SagaInputQueue.USUAL_DELAY)).stream()
                .map(ParkedInputProcessor::describe)
                .toList();
        return new Result(deliverable.size() < MAX_PER_RUN, waitingFor);
    }

    /// @param isCrowded whether the batch is full; if so, inputs of a saga locked in a local step are postponed
    private void deliver(ParkedInputs.Deliverable next, boolean isCrowded, Instant now) {
        try {
            transactions.executeWithoutResult(transaction -> {
                if (next.sagaId() == null) {
                    parked.take(next.number()).ifPresent(this::route);
                } else if (inputQueue
                        .findLockedInLocalStep(Address.of(next.sagaId()))
                        .isEmpty()) {
                    store.lock(next.sagaId())
                            .ifPresent(saga -> trace.continueTrace(
                                    saga, "saga parked input", () -> inputQueue.catchUp(saga, next.number())));
                } else if (isCrowded) {
                    parked.postpone(next.number(), null, now);
                }
            });
        } catch (RuntimeException | Error e) { // During a database outage, postponing throws too.
            transactions.executeWithoutResult(transaction -> inputQueue.postpone(next.number(), e));
        }
    }

    private void route(ParkedInputs.Entry unread) {
        var input = unread.input();
        router.route(new SagaMessageRouter.Received(
                inputQueue.messageOf(input).orElseThrow(),
                input.envelope(),
                unread.number(),
                input.address().type()::equals));
    }

    private static String describe(ParkedInputs.Held held) {
        return "an instance that can deliver %s parked inputs of saga %s%s"
                .formatted(held.count(), held.saga(), held.failure() == null ? "" : ": " + LogText.of(held.failure()));
    }
}
