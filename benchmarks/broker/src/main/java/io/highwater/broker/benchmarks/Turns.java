package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.failover.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.ToDoubleFunction;

/// Measures the clusters of the [Setup] alternately. Prints every measurement, then the medians.
final class Turns {
    /// A benchmark step that runs against each cluster.
    interface Measurement {
        void take(Turn turn) throws IOException, InterruptedException, ExecutionException;
    }

    /// One cluster in one round.
    ///
    /// @param name the cluster's name in the [Setup]
    /// @param round number of the round, from 1; 0 is a warm-up whose measurements are dropped
    record Turn(Setup setup, String name, Cluster cluster, int round, Figures figures) {
        void add(String figure, double value) {
            if (round > 0) {
                figures.add(round, name, figure, value);
            }
        }

        Turn inRound(int other) {
            return new Turn(setup, name, cluster, other, figures);
        }

        /// Returns a mutable copy of the client properties.
        Map<String, Object> client() {
            var client = new HashMap<String, Object>(setup.client());
            client.put("bootstrap.servers", cluster.bootstrapServers());
            return client;
        }

        /// Returns the total CPU time of all running nodes since they started.
        double cpuSeconds() throws IOException {
            return sum(ProcessUsage::cpuSeconds);
        }

        /// Waits up to 30 s for the nodes' background work, such as file deletion and JIT compilation.
        void awaitIdle() throws IOException, InterruptedException {
            int looks = 0;
            double before;
            do {
                before = cpuSeconds();
                Thread.sleep(300);
            } while (cpuSeconds() - before > 0.05 * cluster.nodes() && ++looks < 100);
        }

        /// Returns the total resident memory of all running nodes.
        double residentMebibytes() throws IOException {
            return sum(ProcessUsage::residentMebibytes);
        }

        private double sum(ToDoubleFunction<ProcessUsage> figure) throws IOException {
            double sum = 0;
            for (int node = 1; node <= cluster.nodes(); node++) {
                if (ProcessHandle.of(cluster.pid(node)).isPresent()) {
                    sum += figure.applyAsDouble(ProcessUsage.of(cluster.pid(node)));
                }
            }
            return sum;
        }
    }

    private Turns() {}

    /// Starts a new cluster for each measurement, so that only one cluster runs at a time.
    static void take(int rounds, Measurement measurement) throws IOException, InterruptedException, ExecutionException {
        var setup = Setup.read();
        var figures = new Figures();
        for (int round = 1; round <= rounds; round++) {
            for (String name : setup.clusters()) {
                try (Cluster cluster = setup.start(name)) {
                    measurement.take(new Turn(setup, name, cluster, round, figures));
                }
            }
        }
        figures.printMedians();
    }

    /// Keeps the clusters running through all rounds, so their JVMs are warm. Each idles while another is measured.
    static void takeWarm(int rounds, Measurement preparation, Measurement measurement)
            throws IOException, InterruptedException, ExecutionException {
        var setup = Setup.read();
        var figures = new Figures();
        var turns = new ArrayList<Turn>();
        try {
            for (String name : setup.clusters()) {
                turns.add(new Turn(setup, name, setup.start(name), 0, figures));
                preparation.take(turns.getLast());
            }
            for (int round = 1; round <= rounds; round++) {
                for (Turn turn : turns) {
                    measurement.take(turn.inRound(round));
                }
            }
        } finally {
            turns.forEach(turn -> turn.cluster().close());
        }
        figures.printMedians();
    }
}
