package io.highwater.broker.server.metrics;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exposes a node's [KafkaMetric]s through JMX. Registration waits until remote JMX, an exporter agent or JConsole has
/// started the JVM's MBean server, so an unmonitored node spends no time or memory on it.
///
/// The MBean names do not identify the node, so only one node per JVM can be exposed.
public final class MBeans implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MBeans.class);

    /// The maximum age of the values that JMX clients read.
    private static final Duration FRESH = Duration.ofSeconds(1);

    /// The refresh interval without readers, which updates the moving averages and the set of topics.
    private static final Duration TICK = Duration.ofSeconds(5);

    private final MetricRegistry registry;
    private final long startNs;
    private final Map<String, MetricBean> shown = new HashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private long staleNs;

    private MBeans(MetricRegistry registry, long startNs) {
        this.registry = registry;
        this.startNs = startNs;
        this.staleNs = startNs;
    }

    /// @param startNs the `System.nanoTime()` at which the node's counters started
    public static MBeans show(MetricRegistry registry, long startNs) {
        var beans = new MBeans(registry, startNs);
        // A virtual thread would wake two other threads on each poll, which is measurable on an idle node.
        Thread.ofPlatform().daemon().name("mbeans").start(beans::watch);
        return beans;
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        update(List.of());
    }

    private void watch() {
        try {
            boolean isWatched;
            do {
                isWatched = !MBeanServerFactory.findMBeanServer(null).isEmpty();
                if (isWatched) {
                    refresh();
                }
            } while (!closed.await((isWatched ? TICK : FRESH).toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void refresh() {
        if (closed.getCount() > 0 && System.nanoTime() - staleNs > 0) {
            update(registry.kafkaMetrics());
            staleNs = System.nanoTime() + FRESH.toNanos();
        }
    }

    private void update(List<KafkaMetric> metrics) {
        double nowSeconds = (System.nanoTime() - startNs) / 1e9;
        var gone = new HashSet<>(shown.keySet());
        try {
            for (KafkaMetric metric : metrics) {
                String name = metric.name().objectName();
                MetricBean bean = shown.computeIfAbsent(name, _ -> new MetricBean(this::refresh));
                bean.update(metric, nowSeconds);
                if (!gone.remove(name)) {
                    ManagementFactory.getPlatformMBeanServer().registerMBean(bean, new ObjectName(name));
                }
            }
            for (String name : gone) {
                shown.remove(name);
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(name));
            }
        } catch (JMException e) {
            LOG.atWarn().addKeyValue("error", e).log("a metric cannot be shown in JMX");
        }
    }
}
