package io.highwater.saga;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.LogText;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.schema.SetupException;
import io.highwater.saga.engine.Input;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.CannotAcquireLockException;

/// The one listener of all sagas: reads what their definitions name, and hands each message to the sagas it is for.
final class SagaReceiver implements Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(SagaReceiver.class);

    /// For PostgreSQL to show a commit to all after it has shown it to the relay.
    private static final Duration LONGEST_DELAY_OF_COMMIT = Duration.ofSeconds(10);

    private final String group;
    private final Definitions definitions;
    private final Sagas sagas;
    private final SagaStore store;
    private final Clock clock;
    private final Set<String> topics = new TreeSet<>();
    private final Set<Class<?>> messages = new LinkedHashSet<>();

    SagaReceiver(String group, Definitions definitions, Sagas sagas, SagaStore store, Clock clock) {
        this.group = group;
        this.definitions = definitions;
        this.sagas = sagas;
        this.store = store;
        this.clock = clock;
        for (var definition : definitions.all()) {
            topics.addAll(definition.messageTypes().keySet());
            definition.messageTypes().values().forEach(messages::addAll);
        }
        requireNamesOnTheWire();
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public Set<String> topics() {
        return Set.copyOf(topics);
    }

    @Override
    public Set<Class<?>> messages() {
        return Set.copyOf(messages);
    }

    @Override
    public void handle(Object message, Envelope envelope) {
        // Sets, because several versions say the same, and several types may name the same saga.
        var starts = new LinkedHashSet<Request<Input.Start>>();
        var cancels = new LinkedHashSet<Request<Input.Cancel>>();
        var byKey = new LinkedHashSet<Request<Input.ReplyAbout>>();
        var byId = new LinkedHashSet<UUID>();
        for (var definition : definitions.all()) {
            var type = definition.type();
            for (var input : definition.inputs(envelope.topic(), envelope.key(), message)) {
                switch (input) {
                    case Input.Start start when isNewest(definition) -> starts.add(new Request<>(type, start));
                    case Input.Start ignored -> {}
                    case Input.Cancel cancel -> cancels.add(new Request<>(type, cancel));
                    case Input.ReplyAbout about -> byKey.add(new Request<>(type, about));
                    case Input.ReplyTo(var sagaId) -> byId.add(sagaId);
                }
            }
        }
        if (!byId.isEmpty() || !byKey.isEmpty()) {
            deliver(new Replied(message, idOf(envelope.causationId())), byId, byKey);
        }
        cancels.forEach(this::cancel);
        starts.forEach(it ->
                sagas.start(it.type(), it.input().businessKey(), it.input().data()));
    }

    private record Request<I extends Input>(String type, I input) {}

    private boolean isNewest(SagaDefinition<?> definition) {
        return definitions.newest(definition.type()).version() == definition.version();
    }

    /// Sagas of several types may have the same business key. Then the reply is for the one whose command it names.
    private void deliver(Replied reply, Set<UUID> byId, Set<Request<Input.ReplyAbout>> byKey) {
        var found = Stream.concat(
                        byId.stream().map(store::lock),
                        byKey.stream()
                                .map(it -> store.lock(it.type(), it.input().businessKey())))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        if (found.isEmpty()) {
            byId.forEach(this::requireVisible);
            var saga =
                    LogText.of(byId.isEmpty() ? byKey.iterator().next().input().businessKey() : byId);
            LOG.atWarn().addKeyValue("for", saga).log("{} for an unknown saga: {}", reply.name(), saga);
            return;
        }
        var askers = found.size() == 1
                ? found
                : found.stream().filter(saga -> hasAsked(saga, reply)).toList();
        (askers.isEmpty() ? found : askers).forEach(saga -> sagas.move(saga, reply));
    }

    private boolean hasAsked(StoredSaga saga, Replied reply) {
        return definitions
                .of(saga)
                .filter(definition -> definition.hasCommand(saga.id(), reply.causedBy()))
                .isPresent();
    }

    /// PostgreSQL shows a commit to the relay before it shows it to others. So a reply may be here before its saga is
    /// to be seen; it comes again.
    private void requireVisible(UUID sagaId) {
        var age = Duration.between(UuidV7.timeOf(sagaId), clock.instant());
        if (age.abs().compareTo(LONGEST_DELAY_OF_COMMIT) < 0) {
            throw new CannotAcquireLockException("saga %s is not to be seen yet".formatted(sagaId));
        }
    }

    private void cancel(Request<Input.Cancel> request) {
        var key = request.input().businessKey();
        if (sagas.cancel(request.type(), key, request.input().reason()).isEmpty()) {
            LOG.atWarn().log("a request to cancel {} {}, which has no saga", request.type(), LogText.of(key));
        }
    }

    /// Otherwise the listener would skip these messages, or read them as the wrong class.
    private void requireNamesOnTheWire() {
        var byName = new HashMap<String, Class<?>>();
        messages.stream().flatMap(SagaReceiver::records).forEach(type -> {
            var name = MessageTypes.of(type)
                    .orElseThrow(() -> new SetupException(
                            "A saga reads %s, which has no name on the wire: annotate it with @MessageType."
                                    .formatted(type.getName())));
            var other = byName.put(name, type);
            if (other != null && !other.equals(type)) {
                throw new SetupException("Sagas read %s both as %s and as %s: use one class in all definitions."
                        .formatted(name, other.getName(), type.getName()));
            }
        });
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(SagaReceiver::records)
                : Stream.of(type);
    }

    private static UUID idOf(String causedBy) {
        try {
            return causedBy.isEmpty() ? Replied.UNSTATED : UUID.fromString(causedBy);
        } catch (IllegalArgumentException e) {
            return Replied.UNSTATED;
        }
    }
}
