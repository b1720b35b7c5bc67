package io.highwater.insights.projection;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.StateRestoreListener;

/// Tracks how many changelog offsets this instance has yet to restore. Thread-safe.
final class RestoreProgress implements StateRestoreListener {
    private record Range(long position, long end) {}

    private final Map<TopicPartition, Range> ranges = new ConcurrentHashMap<>();

    long remainingOffsets() {
        return ranges.values().stream()
                .mapToLong(range -> Math.max(0, range.end() - range.position()))
                .sum();
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
        ranges.put(changelog, new Range(start, end));
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long position, long records) {
        ranges.computeIfPresent(changelog, (_, range) -> new Range(position, range.end()));
    }

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long records) {
        ranges.remove(changelog);
    }

    @Override
    public void onRestoreSuspended(TopicPartition changelog, String store, long records) {
        ranges.remove(changelog);
    }
}
