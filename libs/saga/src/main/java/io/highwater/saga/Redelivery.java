package io.highwater.saga;

import io.highwater.outbox.LogText;
import io.highwater.saga.store.ParkedInput.Address;
import io.highwater.saga.store.ParkedInputs;
import io.highwater.saga.store.SagaStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Delivers the parked inputs that this instance can, one transaction each, and tells what the others wait for.
///
/// Thread-safety: any thread.
final class Redelivery {
    private static final Logger LOG = LoggerFactory.getLogger(Redelivery.class);
    private static final int MAX_PER_RUN = 1_000;

    private final SagaStore store;
    private final ParkedInputs parked;
    private final Definitions definitions;
    private final Mailbox mailbox;
    private final Router router;
    private final SagaTrace trace;
    private final TransactionOperations transactions;
    private final Duration keepEarly;
    private volatile List<String> waitingFor = List.of();

    Redelivery(
            SagaStore store,
            ParkedInputs parked,
            Definitions definitions,
            Mailbox mailbox,
            Router router,
            SagaTrace trace,
            TransactionOperations transactions,
            Duration keepEarly) {
        this.store = store;
        this.parked = parked;
        this.definitions = definitions;
        this.mailbox = mailbox;
        this.router = router;
        this.trace = trace;
        this.transactions = transactions;
        this.keepEarly = keepEarly;
    }

    /// Throws when the database is down.
    ///
    /// @return false when more is to be delivered than one run takes
    boolean run(Instant now) {
        if (!store.canPark()) {
            waitingFor = List.of("the tables of " + SagaStore.SCHEMA.scripts().get(SagaStore.SCHEMA.required()));
            return true;
        }
        if (parked.isEmpty()) {
            waitingFor = List.of();
            return true;
        }
        transactions.executeWithoutResult(transaction -> parked.resumeDue(now));
        var deliverable = parked.deliverable(
                definitions.versions(), definitions.vocabulary().routes(), now, MAX_PER_RUN);
        deliverable.forEach(next -> deliver(next, deliverable.size() == MAX_PER_RUN, now));
        int dropped = transactions.execute(transaction -> parked.deleteUnclaimed(now.minus(keepEarly)));
        if (dropped > 0) {
            LOG.info("dropped {} parked inputs that no saga has claimed", dropped);
        }
        transactions.executeWithoutResult(
                transaction -> parked.deferEarly(now.minus(Mailbox.USUAL_DELAY), now, keepEarly));
        waitingFor = parked.held(now.minus(Mailbox.USUAL_DELAY)).stream()
                .map(Redelivery::describe)
                .toList();
        return deliverable.size() < MAX_PER_RUN;
    }

    /// As of the last run.
    List<String> waitingFor() {
        return waitingFor;
    }

    /// @param isCrowded then the inputs of a saga whose code hangs must make room
    private void deliver(ParkedInputs.Deliverable next, boolean isCrowded, Instant now) {
        try {
            transactions.executeWithoutResult(transaction -> {
                if (next.sagaId() == null) {
                    parked.take(next.number()).ifPresent(this::route);
                } else if (mailbox.inLocalCode(Address.of(next.sagaId())).isEmpty()) {
                    store.lock(next.sagaId())
                            .ifPresent(saga ->
                                    trace.goOn(saga, "saga parked input", () -> mailbox.catchUp(saga, next.number())));
                } else if (isCrowded) {
                    parked.putOff(next.number(), null, now);
                }
            });
        } catch (RuntimeException | Error e) { // In an outage this throws too.
            transactions.executeWithoutResult(transaction -> mailbox.putOff(next.number(), e));
        }
    }

    private void route(ParkedInputs.Entry unread) {
        var input = unread.input();
        router.route(new Router.Received(
                mailbox.messageOf(input).orElseThrow(),
                input.envelope(),
                unread.number(),
                input.address().type()::equals));
    }

    private static String describe(ParkedInputs.Held held) {
        return "an instance that can deliver %s parked inputs of saga %s%s"
                .formatted(held.count(), held.saga(), held.failure() == null ? "" : ": " + LogText.of(held.failure()));
    }
}
