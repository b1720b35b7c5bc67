package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The committed offsets of one group, its pending transactional offsets, and the partitions with commits in flight.
public final class Offsets {
    /// Heap overhead of an offset in bytes, excluding its metadata string.
    private static final int OFFSET_BYTES = 104;

    /// Heap overhead of a topic in bytes, excluding its offsets. Its name is shared with other groups.
    private static final int TOPIC_BYTES = 120;

    /// Heap overhead of an offset's metadata string in bytes, excluding its characters.
    private static final int NOTE_BYTES = 40;

    private static final int ORDINARY_ID_LENGTH = 250;

    private final TreeMap<String, TreeMap<Integer, CommittedOffset>> committed = new TreeMap<>();
    private final Map<TopicPartition, Integer> commitsInFlight = new HashMap<>();

    /// Offsets of open transactions, by partition and producer id, in log order. As in compaction, a partition's
    /// latest record wins, so an offset that takes effect overwrites the pending values before it.
    private final Map<TopicPartition, LinkedHashMap<Long, CommittedOffset>> pending = new HashMap<>();

    private final long bytesEach;
    private final Runnable onResize;
    private long bytes;
    private long reservedBytes;

    /// @param onResize called when [#bytes] has changed
    Offsets(String groupId, Runnable onResize) {
        // Each offset's record repeats the group id, and all of them may have to fit into one batch.
        this.bytesEach = OFFSET_BYTES + (groupId.length() > ORDINARY_ID_LENGTH ? 8L * groupId.length() : 0);
        this.onResize = onResize;
    }

    /// Returns the empty offsets of a group that does not exist.
    public static Offsets none() {
        return new Offsets("", () -> {});
    }

    /// Estimates the heap usage in bytes, including the reservation.
    long bytes() {
        return Math.max(bytes, reservedBytes) + (long) TOPIC_BYTES * committed.size();
    }

    /// Reserves memory for this total number of offsets, so that a group can commit every partition that it reads.
    public void reserve(long count) {
        reservedBytes = bytesEach * count;
        onResize.run();
    }

    /// Returns how much [#bytes] would grow if [#reserve] were called with this count.
    public long growthToReserve(long count) {
        return beyondReserve(bytesEach * count - bytes);
    }

    /// Returns the part of a [#growth] that the reservation does not cover.
    public long beyondReserve(long growth) {
        return Math.max(0, bytes + growth - Math.max(bytes, reservedBytes));
    }

    /// Returns how much [#bytes] would grow with this offset: 0 if the offset only advances, even in a transaction.
    public long growth(TopicPartition id, CommittedOffset offset) {
        return Math.max(
                0,
                bytes(offset)
                        - find(id.topic(), id.partition()).map(this::bytes).orElse(0L));
    }

    private long bytes(CommittedOffset offset) {
        return bytesEach
                + (offset.metadata().isEmpty()
                        ? 0
                        : NOTE_BYTES + 2L * offset.metadata().length());
    }

    private long bytes(TopicPartition id) {
        long sum = find(id.topic(), id.partition()).map(this::bytes).orElse(0L);
        var waiting = pending.get(id);
        return waiting == null
                ? sum
                : sum + waiting.values().stream().mapToLong(this::bytes).sum();
    }

    private void change(TopicPartition id, Runnable change) {
        long before = bytes(id);
        int topicCount = committed.size();
        change.run();
        long growth = bytes(id) - before;
        if (growth != 0 || topicCount != committed.size()) {
            bytes += growth;
            onResize.run();
        }
    }

    public Optional<CommittedOffset> find(String topic, int partition) {
        var partitions = committed.get(topic);
        return partitions == null ? Optional.empty() : Optional.ofNullable(partitions.get(partition));
    }

    void put(String topic, int partition, CommittedOffset offset) {
        var id = new TopicPartition(topic, partition);
        change(id, () -> {
            set(id, offset);
            var waiting = pending.get(id);
            if (waiting != null) {
                waiting.replaceAll((_, _) -> offset);
            }
        });
    }

    private void set(TopicPartition id, CommittedOffset offset) {
        var partitions = committed.get(id.topic());
        if (partitions == null) {
            partitions = new TreeMap<>();
            committed.put(id.topic().intern(), partitions);
        }
        partitions.put(
                id.partition(),
                offset.sharing(
                        partitions.isEmpty() ? offset : partitions.firstEntry().getValue()));
    }

    void putPending(long producerId, TopicPartition partition, CommittedOffset offset) {
        change(
                partition,
                () -> pending.computeIfAbsent(partition, _ -> new LinkedHashMap<>())
                        .putLast(producerId, offset));
    }

    /// Commits or aborts a pending transactional offset. Has no effect if the offset was deleted meanwhile.
    void settle(long producerId, TopicPartition partition, boolean commits) {
        change(partition, () -> endPending(producerId, partition, commits));
    }

    private void endPending(long producerId, TopicPartition partition, boolean commits) {
        var waiting = pending.get(partition);
        var offset = waiting == null ? null : waiting.get(producerId);
        if (waiting == null || offset == null) {
            return;
        }
        if (commits) {
            set(partition, offset);
            waiting.entrySet().stream()
                    .takeWhile(earlier -> earlier.getKey() != producerId)
                    .forEach(earlier -> earlier.setValue(offset));
        }
        waiting.remove(producerId);
        if (waiting.isEmpty()) {
            pending.remove(partition);
        }
    }

    public void remove(String topic, int partition) {
        var id = new TopicPartition(topic, partition);
        change(id, () -> {
            pending.remove(id);
            committed.computeIfPresent(topic, (_, partitions) -> {
                partitions.remove(partition);
                return partitions.isEmpty() ? null : partitions;
            });
        });
    }

    public void commitStarted(TopicPartition partition) {
        commitsInFlight.merge(partition, 1, Integer::sum);
    }

    public void commitEnded(TopicPartition partition) {
        commitsInFlight.computeIfPresent(partition, (_, count) -> count == 1 ? null : count - 1);
    }

    /// Whether the partition has an in-flight commit or a pending transactional offset.
    public boolean isUnstable(String topic, int partition) {
        var id = new TopicPartition(topic, partition);
        return commitsInFlight.containsKey(id) || pending.containsKey(id);
    }

    /// Whether `offset` repeats a commit from less than `withinMs` ago, and no other commit is pending.
    public boolean holds(TopicPartition id, CommittedOffset offset, long withinMs) {
        var known = find(id.topic(), id.partition());
        return known.isPresent() && offset.repeats(known.get(), withinMs) && !isUnstable(id.topic(), id.partition());
    }

    boolean hasCommitsInFlight() {
        return !commitsInFlight.isEmpty() || !pending.isEmpty();
    }

    boolean isEmpty() {
        return committed.isEmpty();
    }

    /// Returns all committed offsets, sorted by topic and partition.
    public NavigableMap<String, ? extends NavigableMap<Integer, CommittedOffset>> all() {
        return committed;
    }

    /// Returns every partition with a committed, in-flight or pending offset.
    public List<TopicPartition> partitions() {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        committed.forEach((topic, offsets) ->
                offsets.keySet().forEach(partition -> partitions.add(new TopicPartition(topic, partition))));
        partitions.addAll(commitsInFlight.keySet());
        partitions.addAll(pending.keySet());
        return new ArrayList<>(partitions);
    }
}
