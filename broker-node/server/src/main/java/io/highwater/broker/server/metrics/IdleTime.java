package io.highwater.broker.server.metrics;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Measures the shards' idle time. Shards do the work of both Kafka's network threads and its request handlers, so the
/// two idle ratios are equal. The operating system counts the CPU time, at no cost to requests.
public final class IdleTime {
    private static final long SHORTEST_WINDOW_NS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<List<Long>> threadIds;
    private long readNs;
    private long busyNanos;
    private long idleNanos;
    private double recent = 1;

    /// @param startNs the `System.nanoTime()` at which the threads started
    public IdleTime(Supplier<List<Long>> threadIds, long startNs) {
        this.threadIds = threadIds;
        this.readNs = startNs;
    }

    public synchronized List<KafkaMetric> read() {
        long window = System.nanoTime() - readNs;
        if (window >= SHORTEST_WINDOW_NS) {
            long busy = (long) threadIds.get().stream()
                    .mapToLong(ManagementFactory.getThreadMXBean()::getThreadCpuTime)
                    .average()
                    .orElse(0);
            long idle = Math.clamp(window - (busy - busyNanos), 0, window);
            recent = (double) idle / window;
            idleNanos += idle;
            busyNanos = busy;
            readNs += window;
        }
        return List.of(
                new KafkaMetric.TimeShare(
                        new KafkaName("kafka.server", "KafkaRequestHandlerPool", "RequestHandlerAvgIdlePercent"),
                        idleNanos,
                        recent),
                new KafkaMetric.Gauge(
                        new KafkaName("kafka.network", "SocketServer", "NetworkProcessorAvgIdlePercent"), recent));
    }
}
