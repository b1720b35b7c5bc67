package io.highwater.broker.simulation;

import io.highwater.broker.log.store.SimulatedDisk;
import io.highwater.broker.server.BrokerNode;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.DuplicateNodeException;
import io.highwater.broker.server.runtime.controller.Registration;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.store.ObjectStore;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A simulated machine with a disk and a clock, and the broker process that starts, stops and crashes on it.
final class SimulatedNode {
    static final String LISTENER = "PLAINTEXT";
    static final int PORT = 9092;
    private static final long EPOCH_MS = 1_700_000_000_000L;
    private static final long DISK_NS = 100_000;
    private static final String RESERVE = "highwater.disk.reserve.bytes";

    private final int id;
    private final Map<String, String> properties;
    private final Simulation simulation;
    private final SplittableRandom random;
    private SimulatedDisk disk = newDisk();
    private @Nullable Running running;
    private Optional<ObjectStore> store = Optional.empty();
    private boolean rebooting;
    private boolean isKeptDown;
    private boolean getsNewDisk;
    /// Whether a disk fault is active, in which case the broker may refuse to start.
    private boolean isDiskTroubled;
    /// Whether the disk has failed, so that unflushed data may be lost when the process ends.
    private boolean isDiskBroken;

    private long clockOffsetMs;
    private long diskNs = DISK_NS;
    private long connections;

    /// The way in which a process crashes.
    enum End {
        /// As with `kill -9`: the operating system keeps all written data.
        KILLED,
        /// Unflushed data may be lost, torn or intact.
        POWER_LOSS
    }

    /// The state that lasts for the lifetime of one process.
    private static final class Running {
        private final ProcessIncarnation incarnation;
        private final Shards shards;
        private @Nullable BrokerNode broker;
        /// Whether the process accepts connections.
        private boolean open;
        /// Whether the broker is in service.
        private boolean ready;

        Running(ProcessIncarnation incarnation, Shards shards) {
            this.incarnation = incarnation;
            this.shards = shards;
        }
    }

    SimulatedNode(int id, Map<String, String> properties, Simulation simulation, SplittableRandom random) {
        this.id = id;
        this.simulation = simulation;
        this.random = random;
        this.properties = new HashMap<>(properties);
        this.properties.put("node.id", Integer.toString(id));

        this.properties.put("listeners", "%s://%s:%s".formatted(LISTENER, host(), PORT));
    }

    /// Sets the object store and its settings; must be called before the first start.
    void use(ObjectStore shared, Map<String, String> settings) {
        store = Optional.of(shared);
        properties.putAll(settings);
    }

    /// Sets a disk reserve within the space that a disk-full fault leaves; must be called before the first start.
    void keepReserve() {
        properties.put(RESERVE, "3000");
        // Disable retention: a disk low on space applies it immediately, and the timestamps are very old.
        properties.put("log.retention.ms", "-1");
    }

    private SimulatedDisk newDisk() {
        var empty = new SimulatedDisk();
        empty.onCrash(() -> crashed(End.POWER_LOSS));
        empty.delay(() -> {
            if (SimulatedBackground.mayWait()) {
                simulation.fibers().sleepNs(simulation.time().jitterNs(diskNs));
            }
        });
        return empty;
    }

    @Override
    public String toString() {
        BrokerNode broker = broker();
        if (broker == null) {
            return host() + (running == null ? " is down" : " is starting");
        }
        MetadataCache metadata = broker.parts().metadata();
        return "%s runs; offline: %s, stalled: %s"
                .formatted(host(), metadata.offline().all(), metadata.stalls().describe());
    }

    int id() {
        return id;
    }

    String host() {
        return "node" + id;
    }

    SimulatedDisk disk() {
        return disk;
    }

    /// Whether no process is running, and one can be started.
    boolean isDown() {
        return running == null && !rebooting;
    }

    /// Sets whether [#start] is ignored.
    void keepDown(boolean isWanted) {
        isKeptDown = isWanted;
    }

    List<Path> logDirectories() {
        return Stream.of(Objects.requireNonNull(properties.get("log.dirs")).split(","))
                .map(Path::of)
                .toList();
    }

    /// Returns the broker, or null unless it is in service.
    @Nullable
    BrokerNode broker() {
        return running != null && running.ready ? running.broker : null;
    }

    /// Whether the broker is in service with a failed log directory, which only a restart retries.
    boolean hasFailedDirectory() {
        BrokerNode broker = broker();
        return broker != null && !broker.storage().directories().failed().isEmpty();
    }

    /// Whether the broker is in service and `/health` would report it as healthy.
    boolean isHealthy() {
        BrokerNode broker = broker();
        return broker != null
                && !hasFailedDirectory()
                && broker.quorum().problem().isEmpty()
                && broker.parts().metadata().offline().count() == 0
                && broker.parts().metadata().stalls().describe().isEmpty();
    }

    long wallClockMs() {
        return EPOCH_MS + simulation.time().nowMs() + clockOffsetMs;
    }

    /// Sets the error of the wall clock; 0 corrects it.
    void jumpClock(long offsetMs) {
        clockOffsetMs = offsetMs;
    }

    /// Limits the disk's free space.
    void fillDisk(long freeBytes) {
        disk.setFreeBytes(freeBytes);
        isDiskTroubled = true;
    }

    /// Makes all disk operations fail, starting `operations` from now.
    void breakDisk(long operations) {
        disk.failAfter(operations);
        isDiskTroubled = true;
        isDiskBroken = true;
    }

    /// Makes all operations fail in one randomly chosen log directory.
    void breakDirectory() {
        Path directory = logDirectories().get(random.nextInt(logDirectories().size()));
        simulation.note("%s: %s fails", host(), directory);
        disk.failWhere(path -> path.startsWith(directory));
        isDiskTroubled = true;
    }

    /// Sets the typical latency of a disk operation.
    void setDiskNs(long ns) {
        diskNs = ns;
    }

    void mend() {
        diskNs = DISK_NS;
        isDiskTroubled = false;
        isDiskBroken = false;
        disk.setFreeBytes(Long.MAX_VALUE / 2);
        disk.failForces(false);
        disk.failWhere(_ -> false);
        disk.failAfter(Long.MAX_VALUE / 2);
    }

    // --- start and stop

    /// Stops or crashes the process. The next one starts on an empty disk.
    void replaceDisk() {
        simulation.note("%s gets a new disk", host());
        getsNewDisk = true;
        if (random.nextBoolean()) {
            stop();
        } else {
            crash(End.POWER_LOSS);
        }
    }

    void start() {
        if (isKeptDown) {
            return;
        }
        if (getsNewDisk) {
            disk = newDisk();
            getsNewDisk = false;
        }
        if (properties.containsKey(RESERVE)) {
            disk.tellSpace();
        }
        var incarnation = new ProcessIncarnation(error -> simulation.fail(host() + " did not handle a failure", error));
        var shards = new ArrayList<SimulatedShard>();
        int count = 1 + random.nextInt(3);
        for (int shard = 0; shard < count; shard++) {
            shards.add(new SimulatedShard(shard, incarnation, simulation.time(), this::wallClockMs));
        }
        simulation.note("%s starts with %s shards", host(), count);
        var process = new Running(incarnation, new Shards(shards));
        running = process;
        simulation.fibers().start(incarnation, "main", () -> incarnation.run(null, () -> live(process)));
    }

    private void live(Running process) {
        var background = new SimulatedBackground(process.incarnation, simulation.time(), simulation.fibers());
        var environment = new BrokerNode.Environment(
                process.shards,
                background,
                disk,
                new SimulatedPeers(this, process.shards, simulation),
                new SeededRandom(random.split()),
                store);
        try {
            BrokerNode broker = BrokerNode.open(BrokerConfig.of(properties), environment, new MetricRegistry());
            process.broker = broker;
            broker.ended().thenAccept(reason -> giveUp(process, reason));
            var address = List.of(new Registration.Address(LISTENER, host(), PORT));
            broker.start(address, address, () -> process.open = true);
        } catch (RuntimeException e) {
            if (!isDiskTroubled && !process.incarnation.isOver() && !isTakenForAnother(e)) {
                throw e;
            }
            giveUp(process, String.valueOf(e.getMessage()));
            return;
        }
        process.ready = true;
        simulation.note("%s is ready", host());
    }

    /// Whether the previous process's registration was applied after this one's. An operator would restart it.
    private static boolean isTakenForAnother(RuntimeException e) {
        return e.getCause() instanceof DuplicateNodeException;
    }

    /// Simulates the process exiting on its own, as after a disk failure.
    private void giveUp(Running process, String reason) {
        simulation.note("%s gives up: %s", host(), reason);
        simulation.time().after(0, () -> {
            if (!process.incarnation.isOver()) {
                crashed(isDiskBroken ? End.POWER_LOSS : End.KILLED);
            }
        });
    }

    /// Crashes the process immediately. The node can be restarted.
    void crash(End end) {
        if (running != null) {
            crashed(end);
        }
    }

    private void crashed(End end) {
        Running here = running;
        if (here == null) {
            return;
        }
        simulation.note("%s: %s", host(), end);
        here.incarnation.end();
        running = null;
        rebooting = true;
        simulation.network().vanish(host(), end == End.POWER_LOSS && random.nextBoolean());
        // Use a separate event, because the crash may have been triggered inside a disk operation.
        simulation.time().after(0, () -> {
            if (end == End.POWER_LOSS) {
                disk.crash(random);
            } else {
                disk.killProcess();
            }
            rebooting = false;
        });
    }

    /// Shuts the process down cleanly.
    void stop() {
        Running here = running;
        if (here == null || !here.ready) {
            return;
        }
        simulation.note("%s stops", host());
        here.ready = false;
        simulation
                .fibers()
                .start(
                        here.incarnation,
                        "stop",
                        () -> here.incarnation.run(null, () -> {
                            BrokerNode broker = Objects.requireNonNull(here.broker);
                            broker.leave();
                            here.open = false;
                            simulation.network().vanish(host(), false);
                            broker.close();
                            if (!here.incarnation.isOver()) {
                                simulation.note("%s has stopped", host());
                                here.incarnation.end();
                                running = null;
                            }
                        }));
    }

    // --- connections

    /// Accepts the server end of a connection, or resets it if the port is closed.
    ///
    /// @return whether the port is open
    boolean accept(SimulatedNetwork.Connection connection) {
        Running here = running;
        if (here == null || !here.open) {
            connection.reset();
            return false;
        }
        var shard = here.shards.all().get(random.nextInt(here.shards.all().size()));
        var client = new ClientConnection(++connections, shard, LISTENER, InetAddress.getLoopbackAddress())
                .as(simulation.access().userOf(connection.client.host()));
        connection.server.listen(new ServerConnection(
                client, Objects.requireNonNull(here.broker).dispatcher(), connection.server, here.incarnation));
        return true;
    }
}
