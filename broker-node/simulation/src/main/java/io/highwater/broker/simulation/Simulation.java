package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One run of a cluster, with nodes, clients and faults all derived from a seed. First the clients work while faults
/// are injected; then all faults are repaired, pending work is finished, and the logs are read in full. Runs with an
/// odd seed use transactions, and every eighth uses the consumer protocol. Every fifth has [Upkeep], every seventh a
/// share group, and every ninth [Tiering]. Every thirteenth has the [RestoreWorkload] instead of all these.
///
/// Thread-safety: none; a simulation runs on one thread.
public final class Simulation {
    /// How long the cluster has to converge once all faults are repaired.
    private static final long TIMEOUT_MS = 30_000;

    /// The event limit, ten times what the longest run needs. Exceeding it indicates a livelock.
    private static final long MOST_EVENTS = 400_000;

    /// One in this many seeds runs the restore workload.
    static final int RESTORES_EVERY = 13;

    private static final long EPOCH_MS = 1_700_000_000_000L;
    private static final String TOPIC = "events";

    static {
        JournalLog.install();
        // Use unpooled heap buffers, so that those of a killed broker are garbage collected.
        System.setProperty("io.netty.allocator.type", "unpooled");
        System.setProperty("io.netty.noPreferDirect", "true");
        System.setProperty("io.netty.leakDetection.level", "disabled");
        System.setProperty("jdk.trackAllThreads", "false");
    }

    private final long seed;
    private final SplittableRandom random;
    private final VirtualTime time;
    private final Journal journal;
    private final Fibers fibers;
    private final SimulatedNetwork network;
    private final History history = new History();
    private final ProcessIncarnation clients = new ProcessIncarnation(error -> fail("a client failed", error));
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Workload workload;
    private final FaultInjector faults;
    private final Optional<Upkeep> upkeep;
    private final Optional<Tiering> tiering;
    private final Set<Long> producerIds = new HashSet<>();
    private final Settings settings;
    private final Payloads payloads;
    private final Set<Situation> reached = EnumSet.noneOf(Situation.class);
    private volatile @Nullable Violation violation;
    private volatile boolean wasDisturbed;
    private boolean ending;
    private boolean over;

    /// The severity of the crashes in a run.
    enum Danger {
        /// Processes are killed; the operating system keeps what they wrote.
        PROCESSES,
        /// One machine loses power, and with it its unflushed records, but only when all others are in sync.
        /// Their page caches must then suffice (KIP-966).
        ONE_MACHINE,
        /// All machines may lose power and all disks may fail, so records are flushed before they are
        /// acknowledged.
        MACHINES
    }

    /// The result of a run.
    ///
    /// @param fingerprint identical for every run of the seed
    /// @param violation null if all invariants held
    /// @param journal the latest journal lines
    /// @param reached the rare situations that occurred
    public record Outcome(
            long seed,
            long fingerprint,
            long events,
            int records,
            @Nullable RuntimeException violation,
            List<String> journal,
            Set<Situation> reached) {}

    private Simulation(long seed, boolean printed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.time = new VirtualTime(random.split());
        this.journal = new Journal(time, printed);
        this.fibers = new Fibers(time, intrusion -> {
            wasDisturbed = true;
            fail(intrusion, null);
        });
        this.network = new SimulatedNetwork(time, random.split());
        SplittableRandom ofSettings = random.split();
        this.settings = Settings.draw(
                ofSettings,
                seed % 5 == 3 && !hasRestores(seed),
                hasRestores(seed),
                seed % 17 == 13 && !hasRestores(seed));
        this.payloads = new Payloads(this, settings.hasLargeRecords(), ofSettings);
        for (int id = 1; id <= settings.nodes(); id++) {
            nodes.add(new SimulatedNode(id, settings.propertiesOf(id), this, random.split()));
        }
        if (seed % 7 == 3) {
            nodes.forEach(SimulatedNode::keepReserve);
        }
        this.workload = workload();
        this.faults = new FaultInjector(this, nodes, settings, random.split());
        this.upkeep = settings.hasUpkeep()
                ? Optional.of(new Upkeep(this, nodes, settings.replicas(), random.split()))
                : Optional.empty();
        this.tiering = seed % 9 == 7 && !settings.hasRestores()
                ? Optional.of(new Tiering(this, nodes, random.split()))
                : Optional.empty();
    }

    static boolean hasRestores(long seed) {
        return seed % RESTORES_EVERY == 11;
    }

    private Workload workload() {
        if (settings.hasRestores()) {
            return new RestoreWorkload(this, nodes, partitions().getFirst(), random.split());
        }
        Workload plain = seed % 2 == 0
                ? new RecordWorkload(this, nodes, partitions(), seed % 8 == 0, random.split())
                : new TransactionWorkload(this, partitions(), random.split());
        return seed % 7 == 1 ? new ShareWorkload(plain, this, nodes, partitions(), random.split()) : plain;
    }

    /// Runs the simulation for a seed.
    ///
    /// @param printed whether the journal is also printed to the console
    public static Outcome run(long seed, boolean printed) {
        var first = new Simulation(seed, printed);
        Outcome outcome = first.run();
        // Parallel simulations can contend on a JDK monitor, so rerun a disturbed one. A real bug recurs.
        return first.wasDisturbed ? new Simulation(seed, printed).run() : outcome;
    }

    private Outcome run() {
        JournalLog.write(journal);
        try {
            upkeep.ifPresent(Upkeep::setClocksWrong);
            nodes.forEach(SimulatedNode::start);
            fibers.start(clients, "history", () -> clients.run(null, this::live));
            passTime();
            if (!over) {
                fail("the cluster did not come to rest although everything is mended", null);
                nodes.forEach(node -> note("%s", node));
            }

            return new Outcome(
                    seed,
                    journal.fingerprint(),
                    time.count(),
                    workload.records(),
                    violation,
                    journal.newest(),
                    Set.copyOf(reached));
        } finally {
            JournalLog.write(null);
        }
    }

    private void passTime() {
        try {
            time.passUntilMs(
                    settings.workMs() + TIMEOUT_MS * (settings.hasRestores() ? 2 : 1),
                    () -> over || violation != null || time.count() > MOST_EVENTS);
        } catch (RuntimeException e) {
            // A failure outside any process, such as a response that cannot be parsed.
            fail("the network failed", e);
        }
    }

    private void live() {
        createTopic(new CreateTopicsRequest.CreatableTopic()
                .name(TOPIC)
                .numPartitions(settings.partitions())
                .configs(tiering.map(tiers -> tiers.topicSettings(-1)).orElse(List.of())));
        if (settings.access() != Access.OPEN) {
            settings.access().grant(TOPIC, this, nodes);
            begin(new UnauthorizedClient(partitions(), this, random.split())::run);
        }
        workload.prepare();
        upkeep.ifPresent(Upkeep::begin);
        tiering.ifPresent(Tiering::begin);
        workload.begin();

        // A restore also rolls back the metadata log, which the quorum checks would report.
        if (!settings.hasRestores()) {
            begin(new QuorumWatch(this, random.split())::run);
        }
        begin(faults::run);
        begin(faults::restart);
        if (settings.directories() > 1) {
            begin(new DirectoryMover(this, random.split())::run);
        }
        if (settings.nodes() > Settings.VOTERS && !settings.hasRestores()) {
            begin(new Operator(partitions(), settings, this, random.split())::run);
        }
        fibers.sleepMs(settings.workMs());
        note("everything is mended");
        ending = true;
        faults.end();
        network.mendAll();
        while (!isWhole()) {
            fibers.sleepMs(50);
        }
        workload.audit();
        upkeep.ifPresent(Upkeep::audit);
        while (!nodes.stream().allMatch(SimulatedNode::isHealthy)) {
            fibers.sleepMs(50);
        }
        over = true;
    }

    /// Starts a client on a fiber of its own.
    void begin(Runnable work) {
        fibers.start(clients, "client", () -> clients.run(null, work));
    }

    /// Creates a topic, retrying until it exists; on a fiber.
    void createTopic(CreateTopicsRequest.CreatableTopic topic) {
        var admin = new Client("admin", this);
        topic.replicationFactor((short) settings.replicas());
        var request = new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(5_000);
        while (true) {
            try {
                var response =
                        admin.ask(anyNode(), ApiKey.CREATE_TOPICS, 7, request, CreateTopicsResponse::read, 5_000);
                ErrorCode error = ErrorCode.of(response.topics().getFirst().errorCode());
                if (error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS) {
                    return;
                }
                note("the topic was not created: %s", error);
            } catch (Client.NoAnswerException _) {
                // The node may not have started yet; retry.
            }
            fibers.sleepMs(20);
        }
    }

    private List<TopicPartition> partitions() {
        var all = new ArrayList<TopicPartition>();
        for (int partition = 0; partition < settings.partitions(); partition++) {
            all.add(new TopicPartition(TOPIC, partition));
        }
        return all;
    }

    // --- shared services

    VirtualTime time() {
        return time;
    }

    /// Returns the wall-clock time that clients use for record timestamps.
    long wallClockMs() {
        return EPOCH_MS + time.nowMs();
    }

    Fibers fibers() {
        return fibers;
    }

    SimulatedNetwork network() {
        return network;
    }

    FaultInjector faults() {
        return faults;
    }

    History history() {
        return history;
    }

    Payloads payloads() {
        return payloads;
    }

    Access access() {
        return settings.access();
    }

    void reached(Situation situation) {
        reached.add(situation);
    }

    SimulatedNode node(int id) {
        return nodes.get(id - 1);
    }

    SimulatedNode node(String host) {
        return nodes.stream()
                .filter(node -> node.host().equals(host))
                .findFirst()
                .orElseThrow();
    }

    /// Whether all nodes are in service and every replica is in sync.
    boolean isWhole() {
        if (nodes.stream().anyMatch(node -> node.broker() == null || node.hasFailedDirectory())) {
            return false;
        }
        MetadataCache newest = nodes.stream()
                .map(node -> Objects.requireNonNull(node.broker()).parts().metadata())
                .max(Comparator.comparingLong(MetadataCache::committedOffset))
                .orElseThrow();
        return newest.image().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> !partition.isMoving() && partition.isr().size() == settings.replicas());
    }

    int anyNode() {
        return 1 + random.nextInt(nodes.size());
    }

    /// Whether the run is in its final phase, in which no new work or fault may start.
    boolean isEnding() {
        return ending;
    }

    /// Returns how long a producer retries a record.
    long deliveryTimeoutMs() {
        return settings.deliveryTimeoutMs();
    }

    /// Checks that a producer id was not allocated before, which would let two producers fence each other.
    void isNewProducerId(long id) {
        if (!producerIds.add(id)) {
            throw new Violation("the producer id %s was given out twice".formatted(id));
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a dependency
    void note(String what, Object... arguments) {
        journal.note(what.formatted(arguments));
    }

    /// Logs a request or response, if the journal is printed.
    void detail(Supplier<String> what) {
        journal.detail(what);
    }

    /// Records a violation. The first one ends the simulation.
    void fail(String what, @Nullable Throwable cause) {
        if (violation == null) {
            violation = cause instanceof Violation found ? found : new Violation(what, cause);
            note("VIOLATION %s", String.valueOf(violation.getMessage()));
        }
    }
}
