package io.highwater.outbox.consume.internal.position;

import static io.highwater.outbox.consume.internal.position.ResetPolicy.LOOK_UP_TIMEOUT;

import io.highwater.outbox.consume.internal.client.ConsumerAdvice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;

/// Resets the offsets of a consumer with `auto.offset.reset=none`, and reports what it misses by that. With any other
/// setting, Kafka's client resets them itself and tells only its own log.
///
/// Thread-safety: as the consumer.
final class OffsetResetAdvice extends ConsumerAdvice {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetResetAdvice.class);

    private final String group;
    private final ResetPolicy policy;
    private final PositionTracker tracker;
    private final LostRecordsReporter losses;

    /// Resets whose offsets are still to be looked up, with the former position if there was one.
    private final Map<TopicPartition, OptionalLong> unreported = new HashMap<>();

    /// Where the application has sent the consumer, until it gets records. The library seeks by `OffsetAndMetadata`.
    private final Map<TopicPartition, Long> sought = new HashMap<>();

    /// Partitions that were reset for lack of a committed offset.
    private final Set<TopicPartition> started = new HashSet<>();

    private final Map<TopicPartition, Markers> markers = new HashMap<>();

    /// The offsets behind the last record of a poll that have no message.
    private record Markers(long first, OffsetAndMetadata next) {}

    OffsetResetAdvice(
            Consumer<byte[], byte[]> consumer,
            String group,
            ResetPolicy policy,
            PositionTracker tracker,
            LostRecordsReporter losses) {
        super(consumer);
        this.group = group;
        this.policy = policy;
        this.tracker = tracker;
        this.losses = losses;
    }

    /// Besides a poll, `position` meets invalid offsets.
    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        if (call.getMethod().getName().equals("seek")
                && call.getArguments()[0] instanceof TopicPartition partition
                && call.getArguments()[1] instanceof Long offset) {
            sought.put(partition, offset);
        }
        while (true) {
            try {
                return super.invoke(((ProxyMethodInvocation) call).invocableClone());
            } catch (InvalidOffsetException e) {
                reset(e);
            }
        }
    }

    @Override
    protected ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        reportResets();
        try {
            var records = consumer.poll(timeout);
            sought.keySet().removeAll(records.partitions());
            noteMarkers(records);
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

    private void noteMarkers(ConsumerRecords<byte[], byte[]> records) {
        for (var partition : records.partitions()) {
            var next = records.nextOffsets().get(partition);
            if (next != null && !records.records(partition).isEmpty()) {
                markers.put(
                        partition,
                        new Markers(records.records(partition).getLast().offset() + 1, next));
            }
        }
    }

    /// Commits behind the marker of a transaction. When retention deletes it, it would look like an unread record.
    @Override
    protected Map<TopicPartition, OffsetAndMetadata> toCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var commit = new HashMap<>(offsets);
        commit.replaceAll(this::behindMarkers);
        tracker.reached(commit.entrySet().stream()
                .filter(each -> !unreported.containsKey(each.getKey()))
                .collect(Collectors.toMap(
                        each -> new GroupPartition(group, each.getKey()),
                        each -> each.getValue().offset())));
        return commit;
    }

    private OffsetAndMetadata behindMarkers(TopicPartition partition, OffsetAndMetadata offset) {
        var last = markers.get(partition);
        return last != null && last.first() == offset.offset() && last.next().offset() > offset.offset()
                ? new OffsetAndMetadata(last.next().offset(), last.next().leaderEpoch(), offset.metadata())
                : offset;
    }

    private void reset(InvalidOffsetException invalid) {
        var partitions = new HashSet<>(invalid.partitions());
        partitions.retainAll(consumer.assignment());
        if (invalid instanceof NoOffsetForPartitionException) {
            // The client can throw one finding twice. If it is a new one, it comes again.
            partitions.removeIf(started::remove);
            started.addAll(partitions);
        }
        markers.keySet().removeAll(partitions);
        if (invalid instanceof LogTruncationException truncation) {
            truncation.divergentOffsets().forEach((partition, cut) -> {
                if (partitions.remove(partition)) {
                    consumer.seek(partition, cut);
                    losses.report(new Loss(
                            Loss.Cause.TRUNCATED,
                            positionOf(partition, invalid).orElseThrow(),
                            new OffsetReset(new GroupPartition(group, partition), cut.offset(), cut.offset())));
                }
            });
        }
        if (!partitions.isEmpty()) {
            policy.seek(consumer, partitions);
            partitions.forEach(partition -> unreported.putIfAbsent(partition, positionOf(partition, invalid)));
            reportResets();
        }
    }

    private static OptionalLong positionOf(TopicPartition partition, InvalidOffsetException invalid) {
        return invalid instanceof OffsetOutOfRangeException outOfRange
                ? OptionalLong.of(offsetOf(partition, outOfRange.offsetOutOfRangePartitions()))
                : OptionalLong.empty();
    }

    /// A partition without a leader must not hold up the others.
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
        return consumer.partitionsFor(partition.topic(), LOOK_UP_TIMEOUT).stream()
                .anyMatch(it -> it.partition() == partition.partition()
                        && it.leader() != null
                        && !it.leader().isEmpty());
    }

    private void report(Set<TopicPartition> partitions) {
        var targets = policy.offsets(consumer, partitions);
        var beginnings = consumer.beginningOffsets(partitions, LOOK_UP_TIMEOUT);
        var ends = consumer.endOffsets(partitions, LOOK_UP_TIMEOUT);
        var starts = new ArrayList<OffsetReset>();
        for (var partition : partitions) {
            var reset = new OffsetReset(
                    new GroupPartition(group, partition), offsetOf(partition, targets), offsetOf(partition, ends));
            var position = Objects.requireNonNull(unreported.remove(partition));
            if (position.isPresent() && sought.remove(partition, position.getAsLong())) {
                LOG.warn(
                        "the group {} was sent to offset {} of {}, which the log does not have. It goes on at offset {}",
                        group,
                        position.getAsLong(),
                        partition,
                        reset.offset());
            } else if (position.isPresent()) {
                var cause = position.getAsLong() < offsetOf(partition, beginnings)
                        ? Loss.Cause.DELETED
                        : Loss.Cause.TRUNCATED;
                losses.report(new Loss(cause, position.getAsLong(), reset));
            } else {
                starts.add(reset);
            }
        }
        tracker.started(starts);
    }

    private static long offsetOf(TopicPartition partition, Map<TopicPartition, Long> offsets) {
        return Objects.requireNonNull(offsets.get(partition));
    }
}
