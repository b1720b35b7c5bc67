package io.highwater.listeners.internal.position;

import io.highwater.listeners.internal.position.PositionTable.Position;
import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.outage.Failure;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/// Copies the groups' offsets to the [PositionTable], and compares the copy with the start offset of a group that has
/// no committed offset. It runs on its own thread, so that no consumer waits for the database.
///
/// Thread-safety: any thread.
public final class PositionTracker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PositionTracker.class);

    /// Interval between saves, and thus the amount by which the copy can lag after a crash.
    private static final Duration SAVE_PERIOD = Duration.ofMinutes(1);

    private static final Duration LAST_SAVE_TIMEOUT = Duration.ofSeconds(2);

    private final PositionTable table;
    private final LostRecordsReporter losses;
    private final InstantSource clock;
    private final Map<GroupPartition, Position> latest = new ConcurrentHashMap<>();
    private final Queue<Start> starts = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().daemon().name("listener-positions").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private Set<Position> saved = Set.of();
    private boolean hasWarned;

    /// @param before the last position in this process, which may not yet be in the table
    private record Start(OffsetReset reset, @Nullable Position before) {}

    @SuppressWarnings("FutureReturnValueIgnored") // the task reports its own failures
    public PositionTracker(PositionTable table, LostRecordsReporter losses, InstantSource clock) {
        this.table = table;
        this.losses = losses;
        this.clock = clock;
        thread.scheduleWithFixedDelay(
                this::synchronize, SAVE_PERIOD.toSeconds(), SAVE_PERIOD.toSeconds(), TimeUnit.SECONDS);
    }

    /// Decorates a consumer, so that its offset resets are tracked and reported.
    ///
    /// @param consumer a consumer created with `auto.offset.reset=none`
    /// @param policy the reset policy that the application has configured
    public Consumer<byte[], byte[]> addTo(Consumer<byte[], byte[]> consumer, String group, ResetPolicy policy) {
        return new OffsetResettingConsumer(consumer, group, policy, this, losses);
    }

    /// Records committed offsets. The first offset of a partition is saved immediately.
    void reached(Map<GroupPartition, Long> offsets) {
        var areKnown = latest.keySet().containsAll(offsets.keySet());
        offsets.forEach(this::note);
        if (!areKnown) {
            thread.execute(this::synchronize);
        }
    }

    /// Records the start offsets of partitions for which the group has no committed offset.
    void started(List<OffsetReset> resets) {
        for (var reset : resets) {
            starts.add(new Start(reset, latest.get(reset.place())));
            note(reset.place(), reset.offset());
        }
        thread.execute(this::synchronize);
    }

    private void note(GroupPartition place, long offset) {
        latest.merge(
                place,
                new Position(place, offset, clock.instant()),
                (old, next) -> old.offset() == offset ? old : next);
    }

    private void synchronize() {
        // Take the snapshot first, so that saving it cannot overwrite the position that a later start is compared with.
        var current = Set.copyOf(latest.values());
        try {
            for (var start = starts.peek(); start != null; start = starts.peek()) {
                compare(start);
                starts.remove();
            }
            var changed = current.stream()
                    .filter(position -> !saved.contains(position))
                    .toList();
            if (!changed.isEmpty()) {
                table.save(changed);
            }
        } catch (RuntimeException e) {
            if (Failure.of(e) == Failure.INFRASTRUCTURE) {
                LOG.debug("the positions of the listeners are saved when the database is back", e);
                return;
            }
            starts.clear();
            warnOnce(e);
        }
        saved = current;
    }

    /// Compares a start offset with the latest known position. A group without one is new, and has lost nothing.
    private void compare(Start start) {
        Stream.concat(table.find(start.reset().place()).stream(), Stream.ofNullable(start.before()))
                .max(Comparator.comparing(Position::reachedAt))
                .ifPresent(position -> compare(position.offset(), start.reset()));
    }

    private void compare(long position, OffsetReset reset) {
        if (position < reset.offset()) {
            losses.report(new Loss(Loss.Cause.EXPIRED, position, reset));
        } else if (position > reset.logEnd()) {
            losses.report(new Loss(Loss.Cause.TRUNCATED, position, reset));
        } else if (position > reset.offset()) {
            LOG.warn(
                    "the committed offset of the group {} in {} has expired or was deleted, so it reads the offsets {} to {} again",
                    reset.place().group(),
                    reset.place().partition(),
                    reset.offset(),
                    position - 1);
        }
    }

    private void warnOnce(RuntimeException refusal) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "Cannot use the table inbox_position, so a group whose offsets have expired is treated as new: apply 3-inbox-positions.sql, and let the application write its table ({}).",
                    LogText.of(NestedExceptionUtils.getMostSpecificCause(refusal)));
        }
    }

    @Override
    public void close() {
        thread.execute(this::synchronize);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(LAST_SAVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.debug("the last positions of the listeners may not be saved: the database does not answer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
