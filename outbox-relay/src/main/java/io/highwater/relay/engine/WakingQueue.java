package io.highwater.relay.engine;

import io.debezium.connector.base.QueueProvider;
import io.debezium.pipeline.DataChangeEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/// The queue between Debezium's WAL reader and the sending thread. [#take] blocks until there is an event, whereas
/// Debezium's own poll ends with up to a millisecond of spinning, because its clock counts whole milliseconds.
///
/// The connector instantiates it through its `ServiceLoader`, so the task looks it up by source name.
///
/// Thread-safety: one producer and one consumer; `size` from any thread.
public final class WakingQueue implements QueueProvider<DataChangeEvent> {
    /// The value of `queue.provider.type` that selects this queue.
    public static final String TYPE = "waking";

    /// The setting for the queue's memory limit, in bytes. Debezium's own limit works only with its own poll.
    public static final String MEMORY = "highwater.queue.memory";

    /// The least time between two batches, and so the longest delay that batching adds to a row. Each batch costs a
    /// query and a Kafka transaction.
    private static final long BETWEEN_BATCHES_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /// How long the first row waits for the other rows of its transaction, which the reader is still decoding.
    private static final long LINGER_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final String CAPACITY = "max.queue.size";
    private static final String SOURCE = "topic.prefix";
    private static final Map<String, WakingQueue> BY_SOURCE = new ConcurrentHashMap<>();

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private String source = "";
    private int capacity = 2048;
    private long memory = 8 * 1024 * 1024;
    private long usedMemory;
    private long lastBatchNs = System.nanoTime() - BETWEEN_BATCHES_NS;

    /// A queued event with its size in bytes, which is expensive to compute.
    private record Waiting(DataChangeEvent event, long size) {}

    /// Returns the source's most recently created queue, or null if it has none.
    static @Nullable WakingQueue of(String source) {
        return BY_SOURCE.get(source);
    }

    @Override
    public String name() {
        return TYPE;
    }

    @Override
    public void configure(Map<String, ?> settings) {
        source = Objects.toString(settings.get(SOURCE), "");
        capacity = Integer.parseInt(Objects.toString(settings.get(CAPACITY), Integer.toString(capacity)));
        memory = Long.parseLong(Objects.toString(settings.get(MEMORY), Long.toString(memory)));
        BY_SOURCE.put(source, this);
    }

    @Override
    public void enqueue(DataChangeEvent event) {
        var size = event.objectSize();
        synchronized (this) {
            waiting.add(new Waiting(event, size));
            usedMemory += size;
            notifyAll();
        }
    }

    /// Waits up to `limit` for an event, and then removes and returns all queued records.
    List<SourceRecord> take(Duration limit) throws InterruptedException {
        if (!awaitEvent(limit)) {
            return List.of();
        }
        // A queue that is half full has a backlog behind it, and the reader would soon have to stop.
        if (size() < capacity / 2) {
            LockSupport.parkNanos(Math.max(LINGER_NS, lastBatchNs + BETWEEN_BATCHES_NS - System.nanoTime()));
        }
        lastBatchNs = System.nanoTime();
        return drain();
    }

    private synchronized boolean awaitEvent(Duration limit) throws InterruptedException {
        var deadline = System.nanoTime() + limit.toNanos();
        for (var left = limit.toNanos(); waiting.isEmpty() && left > 0; left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return !waiting.isEmpty();
    }

    private synchronized List<SourceRecord> drain() {
        var batch = new ArrayList<SourceRecord>(waiting.size());
        while (!waiting.isEmpty()) {
            batch.add(poll().getRecord());
        }
        return batch;
    }

    @Override
    @SuppressWarnings("NullAway") // The interface has no nullness annotations, and specifies null for an empty queue.
    public synchronized DataChangeEvent poll() {
        var next = waiting.poll();
        if (next == null) {
            return null;
        }
        usedMemory -= next.size();
        return next.event();
    }

    /// Returns the number of events, scaled up if they are large, so that the memory limit also fills the queue.
    @Override
    public synchronized int size() {
        return (int) Math.max(waiting.size(), Math.ceilDiv(usedMemory * capacity, memory));
    }

    @Override
    public void close() {
        BY_SOURCE.remove(source, this);
    }
}
