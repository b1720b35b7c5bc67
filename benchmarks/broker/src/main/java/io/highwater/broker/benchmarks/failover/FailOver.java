package io.highwater.broker.benchmarks.failover;

import io.highwater.broker.benchmarks.ScratchFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Measures how long a producer waits when its partition's leader crashes, hangs or is disconnected, and checks that no
/// acknowledged record is lost, duplicated or reordered. Uses three nodes, acks=all and `min.insync.replicas=2`.
///
/// Usage: `failover.FailOver ROUNDS [KILL|PAUSE|CUT_OFF…]`. `-Dclusters=highwater,apache-kafka` also measures Apache
/// Kafka, for which CUT_OFF is not supported.
public final class FailOver {
    /// Request timeout. The client's default of 30 s is too long to fail over from a hanging node.
    private static final int REQUEST_TIMEOUT_MS = 1_000;

    private FailOver() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = Integer.parseInt(arguments[0]);
        List<NodeFault> faults = arguments.length > 1
                ? Stream.of(arguments).skip(1).map(NodeFault::valueOf).toList()
                : List.of(NodeFault.values());
        Path directory = ScratchFolder.create("failover");
        boolean isFlawless = true;
        for (String name : System.getProperty("clusters", "highwater").split(",", -1)) {
            try (Cluster cluster = start(name, directory.resolve(name))) {
                isFlawless &= run(cluster, faults, rounds);
            }
        }
        if (!isFlawless) {
            throw new IllegalStateException("records were lost, doubled or out of order; see above");
        }
    }

    private static Cluster start(String name, Path directory) throws IOException, InterruptedException {
        return switch (name) {
            case "highwater" ->
                HighwaterCluster.start(Path.of(System.getProperty("broker.jar")).toRealPath(), directory);
            case "apache-kafka" -> new ApacheCluster(directory, List.of("-Xmx512m", "-XX:+UseSerialGC"));
            default -> throw new IllegalArgumentException("clusters are highwater and apache-kafka, not " + name);
        };
    }

    private static boolean run(Cluster cluster, List<NodeFault> faults, int rounds)
            throws IOException, InterruptedException {
        boolean isFlawless = true;
        for (NodeFault fault : faults) {
            var gaps = new ArrayList<Duration>();
            for (int number = 1; number <= rounds; number++) {
                Round round = Round.run(
                        cluster,
                        fault,
                        "%s-%s".formatted(fault.name().toLowerCase(Locale.ROOT), number),
                        REQUEST_TIMEOUT_MS,
                        Ledger.FULL_SPEED);
                gaps.add(round.gap());
                isFlawless &= round.isFlawless();
                System.out.printf(
                        Locale.ROOT,
                        "%-13s %-8s %2s  gap %6s ms  %,10d records  %s%n",
                        cluster.name(),
                        fault,
                        number,
                        round.gap().toMillis(),
                        round.finding().records(),
                        round.isFlawless() ? "all there" : round.finding().problems() + " " + round.refused());
            }
            gaps.sort(null);
            System.out.printf(
                    Locale.ROOT,
                    "%-13s %-8s median gap %s ms, longest %s ms%n",
                    cluster.name(),
                    fault,
                    gaps.get(gaps.size() / 2).toMillis(),
                    gaps.getLast().toMillis());
        }
        return isFlawless;
    }
}
