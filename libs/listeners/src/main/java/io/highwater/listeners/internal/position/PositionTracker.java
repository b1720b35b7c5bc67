package io.highwater.listeners.internal.position;

import io.highwater.listeners.internal.client.DelegatingConsumer;
import io.highwater.listeners.internal.position.PositionTable.Passed;
import io.highwater.listeners.internal.position.PositionTable.Position;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.outage.Failure;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.BadSqlGrammarException;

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
    private final Map<GroupPartition, TopicIds> topicIdsOf = new ConcurrentHashMap<>();
    private final Queue<Start> starts = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().daemon().name("listener-positions").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private Set<Position> saved = Set.of();
    private boolean hasWarned;

    /// The last save does not wait for the cluster.
    private volatile boolean isClosing;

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

    /// Decorates a consumer, so that its positions are saved, and its offset resets are reported.
    ///
    /// @param consumer a consumer created with `auto.offset.reset=none`
    /// @param policy the reset policy that the application has configured; empty to leave resets to the container
    public Consumer<byte[], byte[]> addTo(
            Consumer<byte[], byte[]> consumer, String group, Optional<ResetPolicy> policy, TopicIds topicIds) {
        if (policy.isPresent()) {
            return new OffsetResettingConsumer(consumer, group, policy.get(), topicIds, this, losses);
        }
        return new DelegatingConsumer<>(consumer) {
            @Override
            protected void beforeCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
                reached(group, offsets, topicIds);
            }
        };
    }

    /// Creates what tells one consumer's workers which records the group has finished before.
    public PassedOffsets passedOffsets(String group, TopicIds topicIds) {
        return new PassedOffsets(group, this, table, topicIds);
    }

    /// Returns what the group has passed in each partition of a topic, saved or not.
    Map<Integer, Passed> passed(String group, String topic) {
        Map<Integer, Passed> offsets;
        try {
            offsets = table.passed(group, topic);
        } catch (BadSqlGrammarException e) { // Without that table, the inbox deletes nothing.
            return Map.of();
        }
        latest.forEach((place, position) -> {
            if (place.group().equals(group) && place.partition().topic().equals(topic)) {
                offsets.merge(
                        place.partition().partition(),
                        new Passed(0, position.passedOffset()),
                        (stored, own) ->
                                new Passed(stored.firstOffset(), Math.max(stored.nextOffset(), own.nextOffset())));
            }
        });
        return offsets;
    }

    /// Records committed offsets. The first offset of a partition is saved immediately.
    void reached(String group, Map<TopicPartition, OffsetAndMetadata> offsets, TopicIds topicIds) {
        var known = latest.size();
        offsets.forEach((partition, next) -> note(new GroupPartition(group, partition), next.offset(), topicIds));
        if (latest.size() > known) {
            thread.execute(this::synchronize);
        }
    }

    /// Records the start offsets of partitions for which the group has no committed offset.
    void started(List<OffsetReset> resets, TopicIds topicIds) {
        for (var reset : resets) {
            starts.add(new Start(reset, latest.get(reset.place())));
            note(reset.place(), reset.offset(), topicIds);
        }
        thread.execute(this::synchronize);
    }

    /// Stores that a group is about to handle a record below its first offset. It waits for the database.
    void beginBackfill(GroupPartition place, long offset, TopicIds topicIds) {
        note(place, offset, topicIds); // An unsaved position from before would seem to end the backfill.
        table.beginBackfill(new Position(place, offset, offset, clock.instant()));
    }

    /// Forgets how far the group had come beyond the log's end, because the topic may be a new one.
    void logEndsAt(GroupPartition place, long logEnd) {
        latest.computeIfPresent(
                place,
                (_, old) -> new Position(place, old.offset(), Math.min(old.passedOffset(), logEnd), old.reachedAt()));
    }

    private void note(GroupPartition place, long offset, TopicIds topicIds) {
        topicIdsOf.put(place, topicIds);
        latest.merge(
                place,
                new Position(place, offset, offset, clock.instant()),
                (old, next) -> old.offset() == offset
                        ? old
                        : new Position(place, offset, Math.max(offset, old.passedOffset()), next.reachedAt()));
    }

    /// Saves the positions now, and waits briefly for that.
    public void flush() {
        try {
            thread.submit(this::synchronize).get(LAST_SAVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("the positions of the listeners are saved later", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void synchronize() {
        // Take the snapshot first, so that saving it cannot overwrite the position that a later start is compared with.
        var current = Set.copyOf(latest.values());
        try {
            compareStarts();
            var changed = current.stream()
                    .filter(position -> !saved.contains(position))
                    .toList();
            if (!changed.isEmpty() && !table.save(changed, this::topicIdOf)) {
                return;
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

    private @Nullable String topicIdOf(GroupPartition place) {
        try {
            return isClosing
                    ? null
                    : Objects.requireNonNull(topicIdsOf.get(place))
                            .of(place.partition().topic());
        } catch (ServerUnavailableException e) {
            LOG.debug("the topic id of {} is saved with a later position", place, e);
            return null;
        }
    }

    /// Compares each start offset with the latest known position. A group without one is new, and has lost nothing.
    private void compareStarts() {
        var ofNewGroups = new ArrayList<OffsetReset>();
        for (var start = starts.peek(); start != null; start = starts.peek()) {
            var reset = start.reset();
            Stream.concat(table.find(reset.place()).stream(), Stream.ofNullable(start.before()))
                    .max(Comparator.comparing(Position::reachedAt))
                    .ifPresentOrElse(
                            position -> compare(position.offset(), reset), () -> ofNewGroups.add(begin(reset)));
            starts.remove();
        }
        ofNewGroups.stream()
                .collect(Collectors.groupingBy(reset -> reset.place().group()))
                .forEach(PositionTracker::logBeginning);
    }

    private OffsetReset begin(OffsetReset reset) {
        if (reset.offset() > reset.logStart()) {
            table.setFirstOffset(reset.place(), reset.offset());
        }
        return reset;
    }

    private static void logBeginning(String group, List<OffsetReset> resets) {
        var isAtZero = resets.stream().allMatch(reset -> reset.offset() == 0);
        var positions = resets.stream()
                .map(reset -> isAtZero
                        ? reset.place().partition().topic()
                        : reset.place().partition() + "@" + reset.offset())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (resets.stream().anyMatch(reset -> reset.logStart() > 0 && reset.offset() == reset.logStart())) {
            LOG.warn("the new group {} begins at {}, because the records before that were deleted", group, positions);
        } else {
            LOG.info("the new group {} begins at {}{}", group, isAtZero ? "the start of " : "", positions);
        }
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
                    "Cannot use the table inbox_position, so the inbox deletes nothing, and a group whose offsets have expired is treated as new: apply 3-inbox-positions.sql and 4-inbox-replays.sql, and let the application write its table ({}).",
                    LogText.of(NestedExceptionUtils.getMostSpecificCause(refusal)));
        }
    }

    @Override
    public void close() {
        isClosing = true;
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
