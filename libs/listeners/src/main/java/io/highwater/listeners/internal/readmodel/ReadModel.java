package io.highwater.listeners.internal.readmodel;

import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.transaction.ListenerTransactions;
import io.highwater.outbox.LogText;
import io.highwater.outbox.OutageLog;
import io.highwater.outbox.consume.ReadModelStatus;
import io.highwater.outbox.consume.ReadModelStatus.State;
import io.highwater.outbox.consume.ReplayRefusedException;
import io.highwater.outbox.consume.ReplayRequest;
import io.highwater.outbox.internal.tenant.Tenancy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.transaction.support.TransactionOperations;

/// One read model in this instance. It begins generations, keeps a copy of the current one for the consumers, and saves
/// their progress. Every instance does the same, and each step can be repeated, so none is a leader.
///
/// With tenants, each of their databases has a copy of that state, of which the most advanced counts.
///
/// Thread-safety: [#synchronize] by one thread, the rest by any.
public final class ReadModel {
    private static final Logger LOG = LoggerFactory.getLogger(ReadModel.class);
    private static final ReplayRequest FIRST_BUILD = new ReplayRequest("the application", "the first build");
    private static final ReplayRequest COPY = new ReplayRequest("the application", "a copy from another database");
    private static final Comparator<Generation> BY_STAGE =
            Comparator.comparingInt(Generation::number).thenComparing(it -> it.state() == State.CAUGHT_UP);

    private final String group;
    private final Context context;
    private final Map<String, Object> connection;
    private final Set<String> topics = new CopyOnWriteArraySet<>();
    private final Set<Runnable> resetHandlers = new CopyOnWriteArraySet<>();
    private final Map<TopicPartition, Reached> reached = new ConcurrentHashMap<>();
    private final OutageLog problems;
    private final TenantResets tenants;
    private volatile @Nullable Generation current;
    private volatile boolean hasConsumer;

    /// What the read models of an application share.
    ///
    /// @param hasHandled whether a group has ever handled a message
    /// @param deadLetterConnection the addresses and credentials of the cluster that has the dead letters
    public record Context(
            ReplayTables tables,
            Tenancy tenancy,
            ListenerTransactions transactions,
            TransactionOperations autoCommit,
            Predicate<String> hasHandled,
            Map<String, Object> deadLetterConnection) {}

    private record Reached(int generation, long offset) {}

    ReadModel(String group, Context context, Map<String, Object> connection) {
        this.group = group;
        this.context = context;
        this.connection = connection;
        this.tenants = new TenantResets(group, context, resetHandlers);
        this.problems = new OutageLog("the state of the read model " + group);
    }

    void addListener(Collection<String> itsTopics, Collection<? extends Runnable> itsResetHandlers) {
        topics.addAll(itsTopics);
        resetHandlers.addAll(itsResetHandlers);
    }

    /// Must be called before a handler's transaction. It clears the current tenant's part if a replay has begun.
    ///
    /// @throws RecordFailure if that fails
    public void prepareTenant(int generation) {
        var known = current;
        try {
            if (known != null && known.number == generation) {
                tenants.catchUp(known);
            }
        } catch (RuntimeException e) {
            throw new RecordFailure(RecordFailure.Kind.TENANT_OUTAGE, e);
        }
    }

    /// Must be the first statement of a handler's transaction. No replay begins until that has ended.
    ///
    /// @param generation the generation for which the records were fetched
    /// @throws ReplayBegunException if that is not the current one any more
    public Generation enter(int generation) {
        var known = current;
        if (known == null || known.number != generation || !context.tables().enter(tenants.consumer(), generation)) {
            tenants.forget();
            throw new ReplayBegunException(group);
        }
        return known;
    }

    /// Whether the current replay awaits this record, and did not find it among the dead letters.
    public boolean replays(ConsumerRecord<?, ?> record) {
        var known = current;
        return known != null && known.awaits(record) && !known.wasDeadLetter(record);
    }

    /// Returns the generation that consumers must read for, or empty if they must wait. The first call has the topics
    /// of a new model inspected, which is late on purpose: they may lose records until a listener starts.
    Optional<Generation> toRead() {
        hasConsumer = true;
        return Optional.ofNullable(current).filter(it -> it.state() != State.NEEDS_OPERATOR);
    }

    /// Whether the model is about to start, or is being built.
    boolean isChanging() {
        var known = current;
        return problems.waitingFor().isEmpty() && (known == null || known.state() == State.BUILDING);
    }

    void reached(int generation, TopicPartition partition, long offset) {
        reached.put(partition, new Reached(generation, offset));
    }

    /// Saves the progress, loads the current generation, and finishes it if all instances are done.
    void synchronize() {
        if (!hasConsumer) {
            return;
        }
        try {
            saveProgress();
            var copies = copies();
            if (copies.isEmpty() && context.tenancy().hasTenants() && !inEachDatabase(() -> {})) {
                return; // A database that is down may have the state.
            }
            var loaded = newestOf(copies).or(this::register).orElse(null);
            var known = current;
            var isPartial = copies.size() < context.tenancy().databases().size();
            if (loaded == null
                    || (context.tenancy().hasTenants()
                            && isPartial
                            && known != null
                            && BY_STAGE.compare(loaded, known) < 0)) {
                return;
            }
            if (loaded.state() == State.NEEDS_OPERATOR && current == null) {
                LOG.warn("the new read model {} {}", group, loaded.summary(group));
            }
            try {
                spread(loaded, copies);
                tenants.catchUpAll(loaded);
            } finally {
                current = loaded; // A tenant whose reset fails holds up no other.
            }
            if (loaded.state() == State.BUILDING && loaded.hasReachedEnds()) {
                finishOrExtend(loaded);
            }
            problems.up();
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            problems.down(NestedExceptionUtils.getMostSpecificCause(e).toString());
        }
    }

    private boolean inEachDatabase(Runnable statements) {
        return context.tenancy().inEachDatabase(statements);
    }

    private void updateEachDatabase(Runnable statements) {
        inEachDatabase(() -> context.autoCommit().executeWithoutResult(_ -> statements.run()));
    }

    private List<Generation> copies() {
        var copies = new ArrayList<Generation>();
        inEachDatabase(() -> context.tables().current(group).ifPresent(copies::add));
        return copies;
    }

    private static Optional<Generation> newestOf(List<Generation> copies) {
        return copies.stream().max(BY_STAGE.thenComparingLong(Generation::read));
    }

    /// Copies a generation to the databases that were down when it began or ended, or are new.
    private void spread(Generation newest, List<Generation> copies) {
        if (!context.tenancy().hasTenants()
                || copies.stream()
                                .filter(it -> BY_STAGE.compare(it, newest) == 0)
                                .count()
                        >= context.tenancy().databases().size()) {
            return;
        }
        var history = new History(newest.partitions, newest.missingRecords, newest.deadLettersUntil);
        exclusively(() -> {
            if (context.tables().numberOf(group).orElse(-1) < newest.number) {
                context.tables().begin(group, newest.number, COPY, history);
            }
            if (newest.state() == State.CAUGHT_UP) {
                context.tables().finish(group, newest.number);
            }
        });
    }

    private void saveProgress() {
        Map.copyOf(reached).forEach((partition, it) -> {
            updateEachDatabase(() -> context.tables().advance(group, it.generation(), partition, it.offset()));
            reached.remove(partition, it);
        });
    }

    /// Returns empty while the application has no tenant.
    private Optional<Generation> register() {
        var sources = sources();
        var partitions = sources.measure();
        var history = new History(partitions, sources.missingRecords(partitions, Map.of()), null);
        exclusively(() -> {
            if (context.tables().current(group).isEmpty()) {
                context.tables().begin(group, 0, FIRST_BUILD, history);
                if (context.hasHandled().test(group)) {
                    context.tables().finish(group, 0);
                }
            }
        });
        return newestOf(copies());
    }

    private void finishOrExtend(Generation generation) {
        if (!generation.hasRecentEnds()) {
            var measured = sources().measure();
            updateEachDatabase(() -> context.tables().extend(group, generation.number, measured));
            return;
        }
        if (generation.deadLettersUntil != null) {
            deleteDeadLetters(generation.deadLettersUntil);
        }
        var wasFirst = new ArrayList<Boolean>();
        updateEachDatabase(() -> wasFirst.add(context.tables().finish(group, generation.number)));
        if (wasFirst.contains(true)) {
            LOG.info("the read model {} has caught up, after {} offsets", group, generation.total());
        }
    }

    private void deleteDeadLetters(Instant until) {
        try {
            letters().delete(until);
        } catch (AuthorizationException e) {
            LOG.warn(
                    "the read model {} has read the records of its earlier dead letters again, but may not delete those. Discard them: {}",
                    group,
                    e.getMessage());
        }
    }

    /// Clears the model and begins its next generation, in one transaction. With tenants, it begins the generation
    /// in one database, and [#synchronize] does the rest.
    ///
    /// @param seen the generation that the caller means to replace. If the next one has begun, nothing happens
    void replay(ReplayRequest request, int seen) {
        var letters = letters().find();
        var isBegun = new AtomicBoolean();
        inNewestDatabase(() -> underLock(() -> {
            var previous = context.tables().current(group);
            int number = previous.map(Generation::number).orElse(0);
            if (number > 0 && number == seen + 1) {
                return;
            }
            if (number != seen) {
                throw new ReplayRefusedException(
                        "The read model %s is at generation %s, not %s.".formatted(group, number, seen));
            }
            // The ends are measured under the lock, so that they lie behind all that any instance has handled.
            var sources = sources();
            var partitions = sources.measure();
            var missing = sources.missingRecords(
                    partitions, previous.map(it -> it.partitions).orElse(Map.of()));
            if (!missing.isEmpty() && !request.acceptsMissingRecords()) {
                throw new ReplayRefusedException(
                        "The read model %s would be incomplete, because %s. Accept the missing records to replay the rest."
                                .formatted(group, missing));
            }
            if (!context.tenancy().hasTenants()) {
                resetHandlers.forEach(Runnable::run);
            }
            context.tables().begin(group, seen + 1, request, letters.addTo(partitions, missing));
            isBegun.set(true);
        }));
        if (isBegun.get()) {
            LOG.info(
                    "the read model {} is cleared for replay {}, by {} ({})",
                    group,
                    seen + 1,
                    LogText.of(request.operator()),
                    LogText.of(request.reason()));
        }
    }

    private void exclusively(Runnable work) {
        inEachDatabase(() -> underLock(work));
    }

    /// Runs `work` in the database with the most advanced copy. Of equal ones, every instance takes the same.
    private void inNewestDatabase(Runnable work) {
        var tenancy = context.tenancy();
        if (!tenancy.hasTenants()) {
            work.run();
            return;
        }
        var copies = new TreeMap<String, Optional<Generation>>();
        inEachDatabase(
                () -> copies.put(tenancy.current().get(), context.tables().current(group)));
        var newest = newestOf(copies.values().stream().flatMap(Optional::stream).toList());
        var tenant = copies.entrySet().stream()
                .filter(copy -> copy.getValue().equals(newest))
                .findFirst()
                .orElseThrow(() -> new ReplayRefusedException("No tenant's database is up."))
                .getKey();
        tenancy.current().run(tenant, work);
    }

    private void underLock(Runnable work) {
        context.transactions()
                .execute(context.transactions().readCommitted(), group, "the reset of its read model", _ -> {
                    context.tables().lock(group);
                    work.run();
                });
    }

    ReadModelStatus status() {
        var status = new AtomicReference<ReadModelStatus>();
        inNewestDatabase(() -> status.set(statusHere()));
        return Objects.requireNonNull(status.get());
    }

    private ReadModelStatus statusHere() {
        return context.tables()
                .current(group)
                .map(it -> new ReadModelStatus(
                        group,
                        it.state(),
                        it.number,
                        it.state() == State.CAUGHT_UP ? it.total() : it.read(),
                        it.total(),
                        it.timeLeft().orElse(null),
                        it.summary(group),
                        it.number == 0 ? List.of() : context.tables().replays(group)))
                .orElseGet(() ->
                        new ReadModelStatus(group, State.NOT_STARTED, 0, 0, 0, null, "has not started", List.of()));
    }

    /// Describes a replay, a wait for an operator, or why the state cannot be loaded.
    Optional<String> waitingFor() {
        return problems.waitingFor()
                .or(() -> Optional.ofNullable(current)
                        .filter(it -> it.isReplaying() || it.state() == State.NEEDS_OPERATOR)
                        .map(it -> "the read model %s, which %s".formatted(group, it.summary(group))));
    }

    private SourceTopics sources() {
        return new SourceTopics(Set.copyOf(topics), connection);
    }

    private ReplacedLetters letters() {
        return new ReplacedLetters(group, Set.copyOf(topics), context.deadLetterConnection());
    }
}
