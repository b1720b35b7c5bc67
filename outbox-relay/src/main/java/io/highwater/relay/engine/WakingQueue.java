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
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/// Debezium's queue between the thread that reads the log and the thread that sends, with one thing more: {@link
/// #take} sleeps until the reader has nothing left to read, and hands out everything it has read as one batch.
///
/// Debezium's own way to take a batch ends with up to a millisecond of spinning, because its clock counts whole
/// milliseconds: for a row that comes alone, that is more work than all the rest.
///
/// Made by the connector through its ServiceLoader, so the task and the socket find it by the name of the source.
/// Thread-safety: one reader, one taker; `size` from anywhere.
public final class WakingQueue implements QueueProvider<DataChangeEvent> {
    /// The value of `queue.provider.type` that selects it.
    public static final String TYPE = "waking";

    /// The setting for the memory that waiting rows may take, in bytes. Debezium's own limit works only with its own
    /// way to take a batch.
    public static final String MEMORY = "highwater.queue.memory";

    private static final String CAPACITY = "max.queue.size";
    private static final String SOURCE = "topic.prefix";
    private static final Map<String, WakingQueue> BY_SOURCE = new ConcurrentHashMap<>();

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private String source = "";
    private int capacity = 2048;
    private long memory = 8 * 1024 * 1024;
    private long usedMemory;
    private boolean reading;

    /// An event and its size in bytes, which is expensive to find.
    private record Waiting(DataChangeEvent event, long size) {}

    /// The queue that was made last for a source; null if none was.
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
            if (isBatch()) {
                notifyAll();
            }
        }
    }

    /// The reader has got something from the log: what follows belongs to one batch.
    synchronized void readerResumes() {
        reading = true;
    }

    /// The reader has read all there is.
    synchronized void readerPauses() {
        reading = false;
        if (isBatch()) {
            notifyAll();
        }
    }

    /// A reader with a long log to read never pauses: then half of the queue is a batch, and the reader fills the
    /// other half meanwhile.
    private boolean isBatch() {
        return !waiting.isEmpty() && (!reading || size() >= capacity / 2);
    }

    /// Waits for a batch, but not longer than `limit`, and takes all there is by then.
    synchronized List<SourceRecord> take(Duration limit) throws InterruptedException {
        var deadline = System.nanoTime() + limit.toNanos();
        for (var left = limit.toNanos(); !isBatch() && left > 0; left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        var batch = new ArrayList<SourceRecord>(waiting.size());
        while (!waiting.isEmpty()) {
            batch.add(poll().getRecord());
        }
        return batch;
    }

    @Override
    @SuppressWarnings("NullAway") // The interface, from a package without marks, says null for an empty queue.
    public synchronized DataChangeEvent poll() {
        var next = waiting.poll();
        if (next == null) {
            return null;
        }
        usedMemory -= next.size();
        return next.event();
    }

    /// The number of events, or more if they are large: the queue is full when either its places or its memory are
    /// used up.
    @Override
    public synchronized int size() {
        return (int) Math.max(waiting.size(), Math.ceilDiv(usedMemory * capacity, memory));
    }

    @Override
    public void close() {
        BY_SOURCE.remove(source, this);
    }
}
