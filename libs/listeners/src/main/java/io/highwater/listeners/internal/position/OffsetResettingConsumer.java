package io.highwater.listeners.internal.position;

import static io.highwater.listeners.internal.position.ResetPolicy.LOOK_UP_TIMEOUT;

import io.highwater.listeners.internal.client.DelegatingConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Resets the offsets of a consumer with `auto.offset.reset=none`, and reports the records that it misses. With any
/// other setting, Kafka's client resets the offsets itself, and only logs that.
///
/// Thread-safety: as the consumer.
final class OffsetResettingConsumer extends DelegatingConsumer<byte[], byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetResettingConsumer.class);

    private final String group;
    private final ResetPolicy policy;
    private final TopicIds topicIds;
    private final PositionTracker tracker;
    private final LostRecordsReporter losses;

    /// Resets whose new offsets are still to be looked up, each with the former position if there was one.
    private final Map<TopicPartition, OptionalLong> unreported = new HashMap<>();

    /// Targets of the application's seeks, until records arrive. The library's own seeks use `OffsetAndMetadata`.
    private final Map<TopicPartition, Long> sought = new HashMap<>();

    /// Partitions that were reset for lack of a committed offset.
    private final Set<TopicPartition> started = new HashSet<>();

    OffsetResettingConsumer(
            Consumer<byte[], byte[]> consumer,
            String group,
            ResetPolicy policy,
            TopicIds topicIds,
            PositionTracker tracker,
            LostRecordsReporter losses) {
        super(consumer);
        this.group = group;
        this.policy = policy;
        this.topicIds = topicIds;
        this.tracker = tracker;
        this.losses = losses;
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        sought.put(partition, offset);
        super.seek(partition, offset);
    }

    /// Resets invalid offsets and repeats the call, because `position` can also detect them, not only `poll`.
    @Override
    protected <T> T call(Supplier<T> forwarded) {
        while (true) {
            try {
                return forwarded.get();
            } catch (InvalidOffsetException e) {
                reset(e);
            }
        }
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        reportResets();
        try {
            var records = delegate.poll(timeout);
            sought.keySet().removeAll(records.partitions());
            return records;
        } catch (InvalidOffsetException invalid) {
            try {
                reset(invalid);
            } catch (TimeoutException e) {
                LOG.debug("the offsets of {} are reset with the next poll", invalid.partitions(), e);
            }
            return ConsumerRecords.empty();
        }
    }

    @Override
    protected void beforeCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var settled = new HashMap<>(offsets);
        settled.keySet().removeAll(unreported.keySet());
        tracker.reached(group, settled, topicIds);
    }

    private void reset(InvalidOffsetException invalid) {
        topicIds.forget();
        var partitions = new HashSet<>(invalid.partitions());
        partitions.retainAll(delegate.assignment());
        if (invalid instanceof NoOffsetForPartitionException) {
            // The client can throw twice for one missing offset. Skip the second; a new case is thrown again.
            partitions.removeIf(started::remove);
            started.addAll(partitions);
        }
        if (invalid instanceof LogTruncationException truncation) {
            truncation.divergentOffsets().forEach((partition, cut) -> {
                if (partitions.remove(partition)) {
                    delegate.seek(partition, cut);
                    losses.report(new Loss(
                            Loss.Cause.TRUNCATED,
                            positionOf(partition, invalid).orElseThrow(),
                            new OffsetReset(new GroupPartition(group, partition), cut.offset(), 0, cut.offset())));
                }
            });
        }
        if (!partitions.isEmpty()) {
            policy.seek(delegate, partitions);
            partitions.forEach(partition -> unreported.putIfAbsent(partition, positionOf(partition, invalid)));
            reportResets();
        }
    }

    private static OptionalLong positionOf(TopicPartition partition, InvalidOffsetException invalid) {
        return invalid instanceof OffsetOutOfRangeException outOfRange
                ? OptionalLong.of(offsetOf(partition, outOfRange.offsetOutOfRangePartitions()))
                : OptionalLong.empty();
    }

    /// Reports the resets of partitions that have a leader, so that one without a leader does not block the others.
    private void reportResets() {
        try {
            var partitions =
                    unreported.keySet().stream().filter(this::hasLeader).collect(Collectors.toSet());
            if (!partitions.isEmpty()) {
                report(partitions);
            }
        } catch (TimeoutException e) {
            LOG.debug("the offsets of {} are looked up with the next poll", unreported.keySet(), e);
        }
    }

    private boolean hasLeader(TopicPartition partition) {
        return delegate.partitionsFor(partition.topic(), LOOK_UP_TIMEOUT).stream()
                .anyMatch(it -> it.partition() == partition.partition()
                        && it.leader() != null
                        && !it.leader().isEmpty());
    }

    private void report(Set<TopicPartition> partitions) {
        var targets = policy.offsets(delegate, partitions);
        var beginnings = delegate.beginningOffsets(partitions, LOOK_UP_TIMEOUT);
        var ends = delegate.endOffsets(partitions, LOOK_UP_TIMEOUT);
        var starts = new ArrayList<OffsetReset>();
        for (var partition : partitions) {
            var reset = new OffsetReset(
                    new GroupPartition(group, partition),
                    offsetOf(partition, targets),
                    offsetOf(partition, beginnings),
                    offsetOf(partition, ends));
            tracker.logEndsAt(reset.place(), reset.logEnd());
            var position = Objects.requireNonNull(unreported.remove(partition));
            if (position.isPresent() && sought.remove(partition, position.getAsLong())) {
                LOG.warn(
                        "the group {} was moved by a seek to offset {} of {}, which the log does not have. It continues at offset {}",
                        group,
                        position.getAsLong(),
                        partition,
                        reset.offset());
            } else if (position.isPresent()) {
                var cause = position.getAsLong() < reset.logStart() ? Loss.Cause.DELETED : Loss.Cause.TRUNCATED;
                losses.report(new Loss(cause, position.getAsLong(), reset));
            } else {
                starts.add(reset);
            }
        }
        tracker.started(starts, topicIds);
    }

    private static long offsetOf(TopicPartition partition, Map<TopicPartition, Long> offsets) {
        return Objects.requireNonNull(offsets.get(partition));
    }
}
