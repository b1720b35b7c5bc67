package io.highwater.broker.server.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// JVM and process metrics, under the names that the Prometheus JMX exporter uses.
public final class JvmMetrics {
    private JvmMetrics() {}

    public static List<Family> read() {
        var memory = ManagementFactory.getMemoryMXBean();
        var used = List.of(
                new Sample(Sample.label("area", "heap"), (double)
                        memory.getHeapMemoryUsage().getUsed()),
                new Sample(Sample.label("area", "nonheap"), (double)
                        memory.getNonHeapMemoryUsage().getUsed()));
        var families = new ArrayList<>(List.of(
                Family.gauge("jvm_memory_used_bytes", "Memory in use.", used),
                Family.gauge("jvm_memory_bytes_used", "The same under the name of older exporters.", used),
                Family.gauge(
                        "jvm_threads_current",
                        "Platform threads.",
                        List.of(Sample.of(ManagementFactory.getThreadMXBean().getThreadCount()))),
                collections("count", "Garbage collections.", GarbageCollectorMXBean::getCollectionCount),
                collections("sum", "Time of garbage collections.", collector -> collector.getCollectionTime() / 1e3)));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            families.add(Family.gauge("process_open_fds", "Open files and sockets.", List.of(Sample.of((double)
                    system.getOpenFileDescriptorCount()))));
            families.add(new Family(
                    "process_cpu_seconds_total",
                    "counter",
                    "Processor time.",
                    List.of(Sample.of(system.getProcessCpuTime() / 1e9))));
        }
        return families;
    }

    private static Family collections(String suffix, String help, ToDoubleFunction<GarbageCollectorMXBean> value) {
        var samples = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .map(collector -> new Sample(Sample.label("gc", collector.getName()), value.applyAsDouble(collector)))
                .toList();
        return new Family("jvm_gc_collection_seconds_" + suffix, "untyped", help, samples);
    }
}
