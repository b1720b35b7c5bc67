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
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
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

    private static final String CAPACITY = "max.queue.size";
    private static final String SOURCE = "topic.prefix";
    private static final Map<String, WakingQueue> BY_SOURCE = new ConcurrentHashMap<>();

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final BatchPacing pacing = new BatchPacing(System.nanoTime());
    private final Lock lock = new ReentrantLock();
    private final Condition mayBeDue = lock.newCondition();
    private String source = "";
    private int capacity = 2048;
    private long memory = 8 * 1024 * 1024;
    private long usedMemory;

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
        locked(() -> {
            waiting.add(new Waiting(event, size));
            usedMemory += size;
            if (waiting.size() == 1 || hasBacklog()) {
                mayBeDue.signal();
            }
            return true;
        });
    }

    /// Waits up to `limit` for an event, then as long as the [BatchPacing] says, and removes all queued records.
    List<SourceRecord> take(Duration limit) throws InterruptedException {
        lock.lock();
        try {
            pacing.sent(System.nanoTime());
            if (!awaitUntil(() -> !waiting.isEmpty(), System.nanoTime() + limit.toNanos())) {
                return List.of();
            }
            awaitUntil(this::hasBacklog, pacing.dueNs(System.nanoTime()));
            pacing.began(waiting.size(), System.nanoTime());
            return drain();
        } finally {
            lock.unlock();
        }
    }

    private List<SourceRecord> drain() {
        var batch = new ArrayList<SourceRecord>(waiting.size());
        waiting.forEach(each -> batch.add(each.event().getRecord()));
        waiting.clear();
        usedMemory = 0;
        return batch;
    }

    /// A queue that is half full has a backlog behind it, and the reader would soon have to stop.
    private boolean hasBacklog() {
        return size() >= capacity / 2;
    }

    private boolean awaitUntil(BooleanSupplier condition, long deadlineNs) throws InterruptedException {
        var leftNs = deadlineNs - System.nanoTime();
        while (!condition.getAsBoolean() && leftNs > 0) {
            leftNs = mayBeDue.awaitNanos(leftNs);
        }
        return condition.getAsBoolean();
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    @SuppressWarnings("NullAway") // The interface has no nullness annotations, and specifies null for an empty queue.
    public DataChangeEvent poll() {
        return locked(() -> {
            var next = waiting.poll();
            if (next == null) {
                return null;
            }
            usedMemory -= next.size();
            return next.event();
        });
    }

    /// Returns the number of events, scaled up if they are large, so that the memory limit also fills the queue.
    @Override
    public int size() {
        return locked(() -> (int) Math.max(waiting.size(), Math.ceilDiv(usedMemory * capacity, memory)));
    }

    @Override
    public void close() {
        BY_SOURCE.remove(source, this);
    }
}
