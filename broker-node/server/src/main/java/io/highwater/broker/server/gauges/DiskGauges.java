package io.highwater.broker.server.gauges;

import io.highwater.broker.server.metrics.Family;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.maintenance.DiskSpaceMonitor;
import io.highwater.broker.server.runtime.storage.DiskSpace;
import io.highwater.broker.server.runtime.storage.LogDirectories;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongBiFunction;

/// Disk space gauges for each log directory whose file system reports its usage.
public record DiskGauges(LogDirectories directories, DiskSpaceMonitor monitor) {
    public List<Family> read() {
        var usages = new LinkedHashMap<DiskSpace, DiskSpace.Usage>();
        directories.spaces().forEach(space -> space.measure().ifPresent(usage -> usages.put(space, usage)));
        return List.of(
                gauge(
                        "highwater_log_directory_free_bytes",
                        "Free space on the disk of a log directory.",
                        usages,
                        (_, usage) -> usage.freeBytes()),
                gauge(
                        "highwater_log_directory_capacity_bytes",
                        "Size of the disk of a log directory.",
                        usages,
                        (_, usage) -> usage.totalBytes()),
                gauge(
                        "highwater_log_directory_reserve_bytes",
                        "Free space below which a log directory refuses producers.",
                        usages,
                        (_, usage) -> usage.reserveBytes()),
                gauge(
                        "highwater_log_directory_full",
                        "Whether a log directory refuses producers, 1, or not, 0.",
                        usages,
                        (space, usage) -> usage.isFull() || monitor.isFull(space) ? 1 : 0));
    }

    private static Family gauge(
            String name,
            String help,
            Map<DiskSpace, DiskSpace.Usage> usages,
            ToLongBiFunction<DiskSpace, DiskSpace.Usage> value) {
        return Family.gauge(
                name,
                help,
                usages.entrySet().stream()
                        .map(entry -> new Sample(
                                Sample.label(
                                        "directory", entry.getKey().directory().toString()),
                                (double) value.applyAsLong(entry.getKey(), entry.getValue())))
                        .toList());
    }
}
