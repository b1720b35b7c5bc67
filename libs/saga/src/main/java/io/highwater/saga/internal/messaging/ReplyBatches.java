package io.highwater.saga.internal.messaging;

import io.highwater.listeners.internal.handle.BatchingReceiver.Batch;
import io.highwater.listeners.internal.handle.BatchingReceiver.Message;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Input;
import io.highwater.saga.internal.execution.SagaExecutor;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// Lets the replies that only move a saga to its next command share a transaction. Such a reply runs nothing of the
/// application but the definition's functions, which have no side effects. Everything else is left to the
/// [SagaMessageRouter], above all a reply that ends its saga, whose transaction the `SagaEnded` listeners join.
///
/// Thread-safety: any thread, inside a transaction.
public final class ReplyBatches {

    private final SagaDefinitionRegistry definitions;
    private final SagaStore store;
    private final SagaExecutor executor;
    private final PeerRoutes peerRoutes;

    public ReplyBatches(
            SagaDefinitionRegistry definitions, SagaStore store, SagaExecutor executor, PeerRoutes peerRoutes) {
        this.definitions = definitions;
        this.store = store;
        this.executor = executor;
        this.peerRoutes = peerRoutes;
    }

    boolean mayShare(Message message) {
        return repliedTo(inputsOf(message)).isPresent();
    }

    Batch begin(List<Message> messages) {
        var sagaIds = messages.stream()
                .flatMap(message -> repliedTo(inputsOf(message)).stream())
                .toList();
        return new LockedSagas(store.lockSmallAmong(sagaIds));
    }

    private Set<Input> inputsOf(Message message) {
        var envelope = message.envelope();
        return definitions.all().stream()
                .flatMap(definition -> definition.inputs(envelope.topic(), envelope.key(), message.payload()).stream())
                .collect(Collectors.toSet());
    }

    /// Returns the saga of a message that is a reply to it, and nothing else.
    private static Optional<UUID> repliedTo(Set<Input> inputs) {
        return inputs.size() == 1 && inputs.iterator().next() instanceof Input.ReplyTo(var sagaId)
                ? Optional.of(sagaId)
                : Optional.empty();
    }

    /// Keeps later replies from overtaking a message that was left, if they could be for its saga.
    private final class LockedSagas implements Batch {

        private final Map<UUID, StoredSaga> open = new HashMap<>();
        private final Set<String> closedTopics = new HashSet<>();

        LockedSagas(List<StoredSaga> locked) {
            locked.stream().filter(saga -> !saga.hasParked()).forEach(saga -> open.put(saga.id(), saga));
        }

        @Override
        public Optional<Runnable> take(Message message) {
            var inputs = inputsOf(message);
            var envelope = message.envelope();
            var sagaId = repliedTo(inputs);
            if (sagaId.isEmpty() && !inputs.isEmpty()) {
                closedTopics.add(envelope.topic());
            }
            // The saga is open again only when this reply is stored.
            return sagaId.map(open::remove)
                    .filter(_ -> !closedTopics.contains(envelope.topic()))
                    .filter(saga -> peerRoutes.knownReadersOf(envelope).stream().allMatch(saga.type()::equals))
                    .flatMap(saga -> decide(saga, message)
                            .filter(moved -> fitsBatch(saga, moved))
                            .map(moved -> () -> open.put(saga.id(), executor.store(saga, moved))));
        }

        /// The data that the lock has left out can have any size, and would stay in memory until the commit.
        private boolean fitsBatch(StoredSaga saga, Moved moved) {
            return !moved.state().hasEnded()
                    && moved.thrown().isEmpty()
                    && !(saga.data().isEmpty() && executor.needsData(saga, moved));
        }

        private Optional<Moved> decide(StoredSaga saga, Message reply) {
            try {
                return Optional.of(executor.decide(saga, SagaInputQueue.replied(reply.payload(), reply.envelope())));
            } catch (RuntimeException _) { // The reply's own transaction records the failure.
                return Optional.empty();
            }
        }
    }
}
