package io.highwater.saga;

import io.highwater.listeners.internal.handle.CommandWithdrawn;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaHistory;
import io.highwater.saga.internal.execution.SagaExecutor;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.registry.StrandedSagaException;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.store.StoredSaga;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionOperations;

/// Rebuilds a saga from its messages after a database restore has lost or rewound it. Starting the saga again would
/// give it a new id, so its participants would execute every step a second time.
///
/// Thread-safety: any thread. Joins the caller's transaction, or starts one.
public final class SagaRecovery {
    private final SagaDefinitionRegistry definitions;
    private final SagaStore store;
    private final SagaExecutor executor;
    private final PayloadReader payloads;
    private final TransactionOperations transactions;

    SagaRecovery(
            SagaDefinitionRegistry definitions,
            SagaStore store,
            SagaExecutor executor,
            PayloadReader payloads,
            TransactionOperations transactions) {
        this.definitions = definitions;
        this.store = store;
        this.executor = executor;
        this.payloads = payloads;
        this.transactions = transactions;
    }

    /// A saga as recorded in its topics.
    ///
    /// @param data the data with which the saga started
    /// @param messages its commands, withdrawals and replies; other messages are ignored. The first reply
    ///     to a command is used
    /// @param failure see [SagaHistory#failure]
    public record LoggedSaga(
            UUID id, String type, String businessKey, Object data, List<Envelope> messages, Failure failure) {}

    /// Replays the messages, stores the resulting state, and sends the commands that have no reply. A missing saga
    /// gets the highest version of its type. A saga with the same business key but another id is deleted.
    ///
    /// @param expected a precondition on the stored saga with that business key, tested under its lock
    /// @return empty if the precondition fails; a refusal for a definition with local steps, waits or a `ForEach`
    /// @throws IllegalArgumentException if the type is not defined
    public Optional<Decision> rebuild(
            LoggedSaga saga, Predicate<Optional<StoredSaga>> expected, String operator, String reason) {
        return transactions.execute(transaction -> {
            var stored = store.lock(saga.type(), saga.businessKey()).map(store::withData);
            if (!expected.test(stored)) {
                return Optional.empty();
            }
            try {
                var definition = stored.isPresent() ? definitions.toRun(stored.get()) : definitions.newest(saga.type());
                return Optional.of(replay(definition, saga, stored.orElse(null), operator, reason));
            } catch (StrandedSagaException | UndecodableMessageException e) {
                return Optional.of(new Decision.Refused(String.valueOf(e.getMessage())));
            }
        });
    }

    private <D> Decision replay(
            SagaDefinition<D> definition,
            LoggedSaga logged,
            @Nullable StoredSaga stored,
            String operator,
            String reason) {
        var data = definitions.codec(definition).write(logged.data());
        var saga = new Saga<>(logged.id(), logged.businessKey(), data.copy());
        var decision = definitions
                .machine(definition, saga.data(), data::stored)
                .replay(saga, historyOf(logged), operator, reason, executor.now());
        if (!(decision instanceof Moved moved)) {
            return decision;
        }
        if (stored != null && stored.id().equals(saga.id())) {
            executor.store(stored.with(stored.data(), Map.of()), moved);
            return moved;
        }
        if (stored != null) {
            store.delete(stored.id());
        }
        var row = executor.firstRow(definition, saga, data.stored(), moved.state(), "");
        if (!store.add(row, definitions.codec(definition).digest(logged.data()))) {
            return new Decision.Refused("another saga has just started for " + saga.businessKey());
        }
        executor.store(row, moved);
        return moved;
    }

    private SagaHistory historyOf(LoggedSaga saga) {
        var commands = new HashSet<UUID>();
        var withdrawn = new HashSet<UUID>();
        var replies = new HashMap<UUID, Object>();
        for (var envelope : saga.messages()) {
            commands.add(SagaInputQueue.commandId(envelope.id()));
            if (envelope.type().equals(CommandWithdrawn.TYPE)) {
                withdrawn.add(payloads.read(envelope, CommandWithdrawn.class).commandId());
            }
            definitions
                    .messageTypes()
                    .classOf(envelope.type())
                    .ifPresent(type -> replies.putIfAbsent(
                            SagaInputQueue.commandId(envelope.causationId()), payloads.read(envelope, type)));
        }
        return new SagaHistory(UuidV7.timeOf(saga.id()), commands, replies, saga.failure(), withdrawn);
    }
}
