package io.highwater.listeners.internal.queue;

import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.listeners.internal.retry.Attempts;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/// A record that is fetched and not finished.
///
/// Thread-safety: none.
final class QueuedRecord {
    /// Estimated heap overhead of a record and of a header, in bytes, including the queue's own objects.
    private static final long RECORD_BYTES = 600;

    private static final long HEADER_BYTES = 100;

    final ConsumerRecord<byte[], byte[]> record;
    final PartitionQueue partition;
    final RecordKey key;
    final long bytes;

    /// The place in the order of arrival. Offsets do not give that order, because they go back after a seek.
    final long sequence;

    /// Null until the record has failed.
    @Nullable
    Attempts attempts;

    long dueNs;

    /// Whether the record keeps a worker from other records while it waits.
    boolean reservesWorker;

    /// Whether the record's batch has failed or has left it, so that it needs a transaction of its own.
    boolean isRestOfBatch;

    /// How often the record was tried ahead of its turn.
    int trials;

    /// Null for a fetched record. A redriven one lies behind the committed offset, and reports its outcome here.
    @Nullable
    CompletableFuture<RedriveResult.Outcome> redrive;

    QueuedRecord(ConsumerRecord<byte[], byte[]> record, RecordKey key, PartitionQueue partition, long sequence) {
        this.partition = partition;
        this.record = record;
        this.key = key;
        this.bytes = heapBytesOf(record);
        this.sequence = sequence;
    }

    /// A redriven record shares no transaction, so that its outcome is its own.
    boolean runsAlone() {
        return isRestOfBatch || redrive != null;
    }

    void report(RedriveResult.Outcome outcome) {
        if (redrive != null) {
            redrive.complete(outcome);
        }
    }

    int usedAttempts() {
        return attempts == null ? 0 : attempts.used();
    }

    /// Estimates the heap size. Reading a header's key and value also releases its hold on the fetch buffer.
    private static long heapBytesOf(ConsumerRecord<?, ?> record) {
        long bytes = RECORD_BYTES + Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        for (var header : record.headers()) {
            bytes += HEADER_BYTES + header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }
}
