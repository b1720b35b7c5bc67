package io.highwater.outbox;

import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.scheduling.RecurringMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tools.jackson.databind.json.JsonMapper;

/// An outbox for tests that keeps messages in memory and sends none. It encodes and validates them like [JdbcOutbox],
/// and honours commits, rollbacks and savepoints. A Spring test on a database other than PostgreSQL gets one as its
/// [Outbox] bean, which is [reset][#reset] before each test method.
///
/// Thread-safety: any thread. Unlike the table, it does not block concurrent transactions on the same schedule name,
/// and it joins the innermost transaction even if that belongs to another data source.
public final class RecordingOutbox implements Outbox {
    private final RowFactory factory;
    private final JsonMapper json;
    private final Supplier<Collection<RecurringMessage>> declared;
    private final Supplier<Optional<Outbox>> table;
    private Recording committed = new Recording();
    private Duration advanced = Duration.ZERO;

    /// Creates an outbox for a test without Spring. Outside a transaction, it commits each message immediately.
    public RecordingOutbox() {
        this(JsonMapper.shared());
    }

    /// Creates an outbox like [#RecordingOutbox()], with the application's mapper.
    public RecordingOutbox(JsonMapper json) {
        this(
                new RowFactory(
                        "/test",
                        write -> {},
                        new MessageEncoder(new PayloadWriter(json), List.of()),
                        TraceContext.NONE,
                        Clock.systemUTC(),
                        CurrentTenant.NONE),
                json,
                List::of,
                Optional::empty);
    }

    private RecordingOutbox(
            RowFactory factory,
            JsonMapper json,
            Supplier<Collection<RecurringMessage>> declared,
            Supplier<Optional<Outbox>> table) {
        this.table = table;
        this.factory = factory;
        this.json = json;
        this.declared = declared;
    }

    /// Creates an outbox with the serializers, settings and transaction requirement of the real `outbox`.
    ///
    /// @param json the mapper with which `outbox` writes payloads
    /// @param hasTable evaluated for each unscheduled message; if true, the message goes to `outbox`
    /// @param declared the schedules that begin anew at each [#reset]
    public static RecordingOutbox insteadOf(
            JdbcOutbox outbox,
            JsonMapper json,
            BooleanSupplier hasTable,
            Supplier<Collection<RecurringMessage>> declared) {
        return new RecordingOutbox(
                outbox.factory(),
                json,
                declared,
                () -> hasTable.getAsBoolean() ? Optional.of(outbox) : Optional.empty());
    }

    /// Returns the committed and due messages of all topics, in publication order.
    public synchronized List<RecordedMessage> published() {
        committed.sendDue(now());
        return committed.sent();
    }

    /// Returns the messages that would be [published][#published] if this thread's transaction committed now. Use
    /// it in a `@Transactional` test, which rolls back.
    public synchronized List<RecordedMessage> appended() {
        return asOfThisTransaction().sent();
    }

    /// Advances the clock by which scheduled messages become due.
    ///
    /// @param time a non-negative duration
    public synchronized void advanceTime(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("Time cannot go back, but was to advance by " + time);
        }
        advanced = advanced.plus(time);
        committed.sendDue(now());
    }

    /// Discards all committed messages, including scheduled ones. Declared schedules begin anew.
    public synchronized void reset() {
        committed = new Recording();
        advanced = Duration.ZERO;
        var rows = new RowFactory(
                factory.source(), _ -> {}, factory.encoder(), factory.traces(), factory.clock(), CurrentTenant.NONE);
        var now = Instant.now();
        for (var bean : declared.get()) {
            var row = rows.rowOf(bean.message(), bean.schedule());
            committed.schedule(
                    new RecordedMessage(
                            bean.message(),
                            row,
                            factory.source(),
                            bean.schedule().dueAt(now)),
                    bean.schedule(),
                    now);
        }
    }

    /// Returns the mapper that writes the payloads.
    public JsonMapper jsonMapper() {
        return json;
    }

    @Override
    public UUID append(OutboxMessage message) {
        return table.get().map(real -> real.append(message)).orElseGet(() -> record(message));
    }

    private UUID record(OutboxMessage message) {
        var row = failingTransaction(() -> factory.rowOf(message));
        var recorded = new RecordedMessage(message, row, factory.source(), Instant.now());
        change(recording -> recording.send(recorded));
        return UUID.fromString(row.id());
    }

    @Override
    public ScheduleResult append(OutboxMessage message, Schedule schedule) {
        var row = failingTransaction(() -> factory.rowOf(message, schedule));
        var present = Instant.now();
        var dueAt = schedule.dueAt(present);
        synchronized (this) {
            var now = present.plus(advanced);
            var first = schedule.recurrence() == null ? dueAt.plus(advanced) : schedule.dueAt(now);
            var recorded = new RecordedMessage(message, row, factory.source(), first);
            var previous = asOfThisTransaction().schedule(recorded, schedule, now);
            change(recording -> recording.schedule(recorded, schedule, now));
            return new ScheduleResult(UUID.fromString(row.id()), dueAt, previous);
        }
    }

    @Override
    public synchronized CancelResult cancel(String name) {
        factory.requireTransaction().accept("a scheduled message was cancelled");
        var result = asOfThisTransaction().cancel(Objects.requireNonNull(name, "the name is null"));
        change(recording -> recording.cancel(name));
        return result;
    }

    private Instant now() {
        return Instant.now().plus(advanced);
    }

    private Recording asOfThisTransaction() {
        committed.sendDue(now());
        var recording = committed.copy();
        transaction().ifPresent(it -> it.changes.forEach(change -> change.accept(recording)));
        recording.sendDue(now());
        return recording;
    }

    private void change(Consumer<Recording> change) {
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            throw new InvalidDataAccessApiUsageException(
                    "PostgreSQL would not write the outbox in a read-only transaction");
        }
        transaction().ifPresentOrElse(it -> it.changes.add(change), () -> commit(List.of(change)));
    }

    private synchronized void commit(List<Consumer<Recording>> changes) {
        changes.forEach(change -> change.accept(committed));
    }

    private Row failingTransaction(Supplier<Row> checkedRow) {
        try {
            return checkedRow.get();
        } catch (DataIntegrityViolationException refusal) {
            transaction().ifPresent(it -> it.changes.add(new Refusal(refusal)));
            throw refusal;
        }
    }

    /// Returns the current transaction's buffer. Spring suspends it for an inner one, which gets its own.
    private Optional<Transaction> transaction() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return Optional.empty();
        }
        for (var synchronization : TransactionSynchronizationManager.getSynchronizations()) {
            if (synchronization instanceof Transaction transaction && transaction.isOf(this)) {
                return Optional.of(transaction);
            }
        }
        var transaction = new Transaction();
        TransactionSynchronizationManager.registerSynchronization(transaction);
        return Optional.of(transaction);
    }

    private record Refusal(DataIntegrityViolationException exception) implements Consumer<Recording> {
        @Override
        public void accept(Recording recording) {}
    }

    private final class Transaction implements TransactionSynchronization {
        private final List<Consumer<Recording>> changes = new ArrayList<>();
        private final IdentityHashMap<Object, Integer> changesBySavepoint = new IdentityHashMap<>();

        boolean isOf(RecordingOutbox outbox) {
            return outbox.equals(RecordingOutbox.this);
        }

        /// Runs first, so that other after-commit callbacks see the messages as published.
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void savepoint(Object savepoint) {
            changesBySavepoint.put(savepoint, changes.size());
        }

        /// Discards all changes for an unknown savepoint, which must predate the first change.
        @Override
        public void savepointRollback(Object savepoint) {
            changes.subList(changesBySavepoint.getOrDefault(savepoint, 0), changes.size())
                    .clear();
        }

        @Override
        public void beforeCommit(boolean isReadOnly) {
            for (var change : changes) {
                if (change instanceof Refusal refusal) {
                    throw refusal.exception();
                }
            }
        }

        @Override
        public void afterCommit() {
            if (changes.stream().noneMatch(Refusal.class::isInstance)) {
                commit(changes);
                changes.clear();
            }
        }

        /// Commits here too, because Spring skips [#afterCommit] if an earlier callback throws.
        @Override
        public void afterCompletion(int status) {
            if (status == STATUS_COMMITTED) {
                afterCommit();
            }
        }
    }
}
