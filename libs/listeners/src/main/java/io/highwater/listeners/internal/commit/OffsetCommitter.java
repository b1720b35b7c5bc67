package io.highwater.listeners.internal.commit;

import io.highwater.listeners.internal.client.DelegatingConsumer;
import io.highwater.outbox.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes all offset commits of one consumer. It commits the first unfinished offset of each partition, or else the
/// consumer's position. That lies behind transaction markers, which every tool would otherwise show as lag.
///
/// Thread-safety: as the consumer.
public final class OffsetCommitter {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCommitter.class);

    /// The inbox drops what is read again after a crash, and each commit is a record that the cluster replicates.
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /// Interval for repeating unchanged offsets, as a partition's former owner may still commit an older one.
    private static final Duration REPEAT_PERIOD = Duration.ofSeconds(30);

    private static final Duration LAST_COMMIT_TIMEOUT = Duration.ofSeconds(2);

    private final Consumer<?, ?> consumer;
    private final String group;
    private final BiFunction<TopicPartition, Long, OffsetAndMetadata> finishedOffset;
    private final Supplier<Map<TopicPartition, Long>> resets;

    /// Under the consumer protocol, revoked partitions briefly keep positions beyond their dropped records.
    private final Set<TopicPartition> revoked = new HashSet<>();

    private final Map<TopicPartition, Long> replaced = new HashMap<>();
    private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
    private long dueNs = System.nanoTime();
    private long repeatNs = System.nanoTime();
    private boolean hasWarned;

    /// @param group empty for a consumer without a group, which commits nothing
    /// @param finishedOffset returns the offset to commit for a partition, given the consumer's position
    /// @param resets supplies the offsets that replace invalid ones when the consumer leaves
    public OffsetCommitter(
            Consumer<?, ?> consumer,
            String group,
            BiFunction<TopicPartition, Long, OffsetAndMetadata> finishedOffset,
            Supplier<Map<TopicPartition, Long>> resets) {
        this.consumer = consumer;
        this.group = group;
        this.finishedOffset = finishedOffset;
        this.resets = resets;
    }

    /// Makes a commit due, or a group that starts at the end of the log could skip records after an early crash.
    public void assigned(Collection<TopicPartition> partitions) {
        revoked.removeAll(partitions);
        dueNs = System.nanoTime();
    }

    public void revoked(Collection<TopicPartition> partitions) {
        revoked.addAll(partitions);
    }

    /// Commits if that is due, without waiting for the broker.
    public void commitIfDue() {
        var nowNs = System.nanoTime();
        if (nowNs - dueNs < 0) {
            return;
        }
        dueNs = nowNs + PERIOD.toNanos();
        var offsets = finishedOffsets();
        if (!offsets.isEmpty() && (!offsets.equals(committed) || nowNs - repeatNs >= 0)) {
            committed = offsets;
            repeatNs = nowNs + REPEAT_PERIOD.toNanos();
            consumer.commitAsync(offsets, (any, failure) -> completed(failure));
        }
    }

    private void completed(@Nullable Exception failure) {
        if (failure == null) {
            hasWarned = false;
            return;
        }
        committed = Map.of();
        var passes = failure instanceof RetriableException
                || failure instanceof RebalanceInProgressException
                || failure instanceof CommitFailedException;
        if (!passes && !hasWarned) {
            hasWarned = true;
            LOG.warn("the group {} cannot commit its offsets, and keeps trying: {}", group, LogText.of(failure));
        }
    }

    /// Commits before partitions go to another consumer, and waits briefly for the broker.
    public void commitNow() {
        try {
            DelegatingConsumer.retryOnWakeup(() -> {
                var offsets = finishedOffsets();
                if (!offsets.isEmpty()) {
                    consumer.commitSync(offsets, LAST_COMMIT_TIMEOUT);
                }
            });
        } catch (KafkaException e) {
            LOG.debug("could not commit the last offsets, so their records will be read again: {}", LogText.of(e));
        }
    }

    /// Commits before the consumer leaves, as only a member can change the offsets of a group that is not empty.
    public void commitAtStop() {
        replaced.putAll(resets.get());
        commitNow();
    }

    /// Returns the offsets that a commit would have now.
    public Map<TopicPartition, OffsetAndMetadata> finishedOffsets() {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (var partition : consumer.assignment()) {
            if (!group.isEmpty() && !revoked.contains(partition)) {
                offsetOf(partition).ifPresent(offset -> offsets.put(partition, offset));
            }
        }
        return offsets;
    }

    private Optional<OffsetAndMetadata> offsetOf(TopicPartition partition) {
        if (replaced.containsKey(partition)) {
            return Optional.of(new OffsetAndMetadata(replaced.get(partition)));
        }
        try {
            return Optional.of(finishedOffset.apply(partition, consumer.position(partition, Duration.ZERO)));
        } catch (TimeoutException | IllegalStateException e) { // still being looked up, or just lost
            return Optional.empty();
        }
    }
}
