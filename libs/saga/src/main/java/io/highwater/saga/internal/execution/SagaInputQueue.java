package io.highwater.saga.internal.execution;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.saga.engine.AmbiguousReplyException;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SagaEvent;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.internal.registry.MessageTypeRegistry;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.registry.StrandedSagaException;
import io.highwater.saga.internal.store.ParkedInput;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.internal.store.ParkedInput.Kind;
import io.highwater.saga.internal.store.ParkedInputs;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delivers the inputs of a saga in order. An input that cannot be delivered yet is parked in the database, and the
/// saga's next transaction delivers it first. The caller must have a transaction.
///
/// Thread-safety: any thread.
public final class SagaInputQueue {
    /// Shorter delays are normal and not reported: offsets are committed every second, and scans are periodic.
    public static final Duration USUAL_DELAY = Duration.ofSeconds(5);

    /// The sequence number of an input that was never parked, which orders it after all parked inputs.
    public static final long LATEST = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(SagaInputQueue.class);

    private final SagaStore store;
    private final ParkedInputs parked;
    private final SagaExecutor executor;
    private final RollbackRecorder failures;
    private final boolean hasLocalSteps;
    private final MessageTypeRegistry messageTypes;
    private final PayloadReader payloads;
    private final Clock clock;

    public SagaInputQueue(
            SagaStore store,
            ParkedInputs parked,
            SagaExecutor executor,
            RollbackRecorder failures,
            SagaDefinitionRegistry definitions,
            PayloadReader payloads,
            Clock clock) {
        this.store = store;
        this.parked = parked;
        this.executor = executor;
        this.failures = failures;
        this.hasLocalSteps = definitions.hasLocalSteps();
        this.messageTypes = definitions.messageTypes();
        this.payloads = payloads;
        this.clock = clock;
    }

    public static Replied replied(Object message, Envelope envelope) {
        return new Replied(message, commandId(envelope.causationId()));
    }

    /// Parses a command id. Returns [Replied#UNSTATED] if the string is not a UUID.
    public static UUID commandId(String id) {
        try {
            return id.isEmpty() ? Replied.UNSTATED : UUID.fromString(id);
        } catch (IllegalArgumentException e) {
            return Replied.UNSTATED;
        }
    }

    /// Returns the saga if it is at a local step and another transaction holds its lock. The caller should then
    /// park its input, because a listener that waits for the lock delays the replies and deadlines of all sagas.
    public Optional<StoredSaga> findLockedInLocalStep(Address address) {
        return hasLocalSteps
                ? store.lockedByOther(address)
                        .filter(saga -> executor.localStepOf(saga).isPresent())
                : Optional.empty();
    }

    /// Like [#findLockedInLocalStep], but waits briefly for the lock, for callers that return an input's result.
    public Optional<StoredSaga> findBlockedInLocalStep(Address address) {
        return findLockedInLocalStep(address).flatMap(saga -> {
            store.awaitLock(saga.id(), USUAL_DELAY);
            return findLockedInLocalStep(address);
        });
    }

    /// Locks a saga, and delivers its parked inputs.
    public Optional<StoredSaga> open(Address address) {
        return open(address, LATEST);
    }

    /// Locks a saga, and delivers its parked inputs up to this sequence number.
    public Optional<StoredSaga> open(Address address, long upTo) {
        return lock(address).map(saga -> catchUpIfParked(saga, upTo));
    }

    /// Locks a saga, and leaves its parked inputs where they are.
    public Optional<StoredSaga> lock(Address address) {
        return address.sagaId() == null
                ? store.lock(address.type(), address.businessKey())
                : store.lock(address.sagaId());
    }

    /// Opens a saga that the caller has locked, like [#open(Address, long)].
    public StoredSaga catchUpIfParked(StoredSaga locked, long upTo) {
        return locked.hasParked() ? catchUp(locked, upTo) : locked;
    }

    /// Returns the earlier saga with the same business key whose command this reply answers, if any. Such a late
    /// reply must not be applied to the current saga.
    public Optional<Address> predecessorAskedFor(Replied reply, StoredSaga saga) {
        return reply.causedBy().equals(Replied.UNSTATED) || saga.state().hasCommand(saga.id(), reply.causedBy())
                ? Optional.empty()
                : store.predecessorWith(reply.causedBy(), saga).map(Address::of);
    }

    /// Applies an event to a saga that the caller has opened, or parks it if this instance cannot run the saga.
    ///
    /// @param toPark converts the event to a parked input
    public Moved deliver(StoredSaga saga, SagaEvent event, Function<Address, ParkedInput> toPark) {
        Moved moved;
        try {
            moved = recordFailures(saga, nameOf(event), () -> executor.decide(saga, event));
        } catch (StrandedSagaException e) {
            parkFor(saga, toPark);
            AfterCommit.run(() -> LOG.info(
                    "parked an input of saga {} for an instance that runs {} version {}",
                    saga.id(),
                    saga.type(),
                    saga.version()));
            return new Moved(saga.state(), List.of(), List.of());
        }
        recordFailures(saga, nameOf(event), () -> executor.store(saga, moved));
        return moved;
    }

    /// Runs `part`, and records its exceptions in the timeline, unless this instance merely cannot run the saga.
    public <T> T recordFailures(StoredSaga saga, String input, Supplier<T> part) {
        try {
            return part.get();
        } catch (Throwable e) {
            if (!(e instanceof StrandedSagaException) || e.getCause() != null) {
                failures.note(saga, "could not take " + input, e);
            }
            throw e;
        }
    }

    private static String nameOf(SagaEvent event) {
        return event instanceof Replied reply ? reply.name() : "the cancellation";
    }

    public Moved cancel(StoredSaga saga, SagaEvent.CancelRequested request) {
        return deliver(saga, request, address -> ParkedInput.cancellation(address, request));
    }

    public void park(ParkedInput input) {
        parked.add(input, clock.instant());
    }

    /// Parks an input for a saga that the caller has locked.
    public void parkFor(StoredSaga locked, Function<Address, ParkedInput> toPark) {
        park(toPark.apply(Address.of(locked.id())));
        store.markParked(locked.id());
    }

    /// Decodes a parked message. Returns empty if no definition of this instance reads its type.
    public Optional<Object> messageOf(ParkedInput input) {
        return messageTypes.classOf(input.envelope().type()).map(type -> payloads.read(input.envelope(), type));
    }

    public void postpone(long number, Throwable cause) {
        // After a deadlock or a lost connection, the input keeps its position in the order.
        parked.postpone(number, Failure.of(cause) == Failure.INFRASTRUCTURE ? null : cause.toString(), clock.instant());
        LOG.atError()
                .setCause(cause)
                .log("the parked input {} could not be delivered; it is postponed and will be retried", number);
    }

    /// Delivers the parked inputs up to this number, and returns the updated saga. If this instance cannot deliver
    /// one, the saga still [has parked inputs][StoredSaga#hasParked], which blocks all other inputs.
    public StoredSaga catchUp(StoredSaga locked, long upTo) {
        var saga = locked.withParked(false);
        for (var entry : parked.lock(saga.id(), upTo)) {
            var before = saga;
            Optional<Moved> moved;
            try {
                moved = recordFailures(before, "a parked input", () -> decide(before, entry.input()));
            } catch (StrandedSagaException e) {
                if (upTo != LATEST) { // The scan wrongly assumed that this instance can run the saga.
                    parked.postpone(upTo, null, clock.instant());
                }
                return saga.withParked(true);
            } catch (AmbiguousReplyException _) {
                // The timeline has it. At a later attempt it could pass for the answer to another step.
                parked.take(entry.number());
                continue;
            } catch (RuntimeException e) { // A failing parked input must not fail the caller's own input.
                postpone(entry.number(), e);
                continue;
            }
            if (parked.take(entry.number()).isPresent() && moved.isPresent()) {
                saga = recordFailures(before, "a parked input", () -> executor.store(before, moved.get()));
            }
        }
        return saga;
    }

    /// Computes the decision for a parked input. Returns empty if the input does not apply to this saga.
    private Optional<Moved> decide(StoredSaga saga, ParkedInput input) {
        var hasEnded = saga.state().hasEnded();
        if (hasEnded && saga.state().withdrawn().isEmpty()) { // The input would be ignored, and may be undecodable.
            return Optional.empty();
        }
        Function<SagaEvent, Moved> decider =
                hasEnded ? event -> executor.decide(saga, event) : executor.running(saga)::on;
        if (input.kind() == Kind.CANCELLATION) {
            return Optional.of(decider.apply(input.cancellation()));
        }
        return messageOf(input)
                .map(message -> replied(message, input.envelope()))
                .filter(reply -> input.kind() == Kind.REPLY || saga.state().hasCommand(saga.id(), reply.causedBy()))
                .map(decider);
    }
}
