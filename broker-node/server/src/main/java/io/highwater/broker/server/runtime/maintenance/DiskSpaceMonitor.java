package io.highwater.broker.server.runtime.maintenance;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.server.runtime.cluster.Stalls;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.partition.TenantStorage;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.DiskSpace;
import io.highwater.broker.server.runtime.storage.LogDirectories;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Measures the log directories every second, and reports low space in the log and on `/health`. While a disk or a
/// tenant is short of space, retention and file deletion run immediately instead of after minutes.
///
/// Thread-safety: owned by the first shard, except for [#isFull].
public final class DiskSpaceMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final long INTERVAL_MS = 1_000;

    /// How long a failed write marks the disk as full, because clients pause between their retries.
    private static final long FAILED_WRITE_MS = 10_000;

    /// How long deletion stays immediate after a shortage, which the first of many deleted segments may already
    /// end.
    private static final long SHORTAGE_MS = 60_000;

    private static final double BYTES_PER_MIB = 1 << 20;

    private final Shard shard;
    private final LogDirectories directories;
    private final TenantStorage tenants;
    private final Partitions partitions;
    private final Stalls warnings;
    private final Map<DiskSpace, Watch> watches = new ConcurrentHashMap<>();

    /// The time until which each disk, and each tenant by its prefix, counts as short of space.
    private final Map<DiskSpace, Long> shortDisks = new HashMap<>();

    private final Map<String, Long> shortTenants = new HashMap<>();
    private volatile boolean closed;

    private enum State {
        ENOUGH(Level.INFO, "the disk has enough free space again"),
        LOW(Level.WARN, "the disk is running out of space"),
        FULL(Level.ERROR, "the disk is full and refuses producers; delete topics or records, or lower a retention");

        private final Level level;
        private final String text;

        State(Level level, String text) {
            this.level = level;
            this.text = text;
        }
    }

    /// The state of one log directory after its last measurement.
    private static final class Watch {
        volatile State state = State.ENOUGH;
        long failedWrites;
        long failingUntilMs = Long.MIN_VALUE;
    }

    public DiskSpaceMonitor(
            Shard shard, LogDirectories directories, TenantStorage tenants, Partitions partitions, Stalls warnings) {
        this.shard = shard;
        this.directories = directories;
        this.tenants = tenants;
        this.partitions = partitions;
        this.warnings = warnings;
    }

    /// Starts monitoring, unless no file system reports its size.
    public void start() {
        if (directories.spaces().stream().anyMatch(space -> space.measure().isPresent())) {
            shard.execute(this::check);
        }
    }

    /// Whether the log directory is full and rejects producers.
    public boolean isFull(DiskSpace space) {
        Watch watch = watches.get(space);
        return watch != null && watch.state == State.FULL;
    }

    private void check() {
        if (closed) {
            return;
        }
        long nowMs = shard.monotonicMs();
        for (DiskSpace space : directories.spaces()) {
            space.measure().ifPresent(usage -> {
                report(space, usage);
                if (usage.isShort() || isFull(space)) {
                    shortDisks.put(space, nowMs + SHORTAGE_MS);
                }
            });
        }
        for (Tenant tenant : tenants.full()) {
            if (shortTenants.put(tenant.owner(), nowMs + SHORTAGE_MS) == null) {
                LOG.warn("tenant '{}' has reached its max.stored.bytes; its producers are refused", tenant.name());
            }
        }
        shortDisks.values().removeIf(untilMs -> untilMs < nowMs);
        shortTenants.values().removeIf(untilMs -> untilMs < nowMs);
        if (shortDisks.isEmpty() && shortTenants.isEmpty()) {
            shard.schedule(INTERVAL_MS, this::check);
        } else {
            freeSpace(Set.copyOf(shortDisks.keySet()), Set.copyOf(shortTenants.keySet()));
        }
    }

    private void report(DiskSpace space, DiskSpace.Usage usage) {
        Watch watch = watches.computeIfAbsent(space, _ -> new Watch());
        if (space.failedWrites() > watch.failedWrites) {
            watch.failedWrites = space.failedWrites();
            watch.failingUntilMs = shard.monotonicMs() + FAILED_WRITE_MS;
        }
        boolean isFull = usage.isFull() || shard.monotonicMs() < watch.failingUntilMs;
        State state = isFull ? State.FULL : usage.isLow() ? State.LOW : State.ENOUGH;
        if (state == State.ENOUGH && watch.state == State.ENOUGH) {
            return;
        }
        String name = "log directory " + space.directory();
        String text = String.format(
                Locale.ROOT,
                "%s (%.1f of %.0f MiB are free, and the reserve is %.1f MiB)",
                state.text,
                usage.freeBytes() / BYTES_PER_MIB,
                usage.totalBytes() / BYTES_PER_MIB,
                usage.reserveBytes() / BYTES_PER_MIB);
        if (state == State.ENOUGH) {
            warnings.end(name);
        } else {
            warnings.begin(name, text);
        }
        if (state != watch.state) {
            watch.state = state;
            LOG.atLevel(state.level).log("{}: {}", name, text);
        }
    }

    private void freeSpace(Set<DiskSpace> disks, Set<String> prefixes) {
        partitions
                .survey(shard, partition -> {
                    if (partition.space().isAmong(disks, prefixes)) {
                        partition.maintenance().freeSpace();
                    }
                    return partition.id();
                })
                .whenComplete((_, _) -> shard.schedule(INTERVAL_MS, this::check));
    }

    @Override
    public void close() {
        closed = true;
    }
}
