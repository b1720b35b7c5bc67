package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// Benchmarks each broker once per round. Prints one line per measurement, then the medians.
///
/// Usage: `Comparison ROUNDS RECORDS`
public final class Comparison {
    private static final int FIRST_PORT = 29_292;
    private static final int PORTS_OF_THE_GREEDIEST = 3;

    private final List<Contestant> contestants;
    private final int records;
    private final Figures figures = new Figures();
    private int port = FIRST_PORT;

    private Comparison(List<Contestant> contestants, int records) {
        this.contestants = contestants;
        this.records = records;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = Integer.parseInt(arguments[0]);
        Path jar = Path.of(System.getProperty("broker.jar")).toRealPath();
        var comparison = new Comparison(
                List.of(
                        new Highwater(jar, "group-commit"),
                        new Highwater(jar, "page-cache"),
                        new ApacheKafkaContestant()),
                Integer.parseInt(arguments[1]));
        comparison.warmTheClient();
        for (int round = 1; round <= rounds; round++) {
            for (Contestant contestant : comparison.contestants) {
                comparison.measure(contestant, round);
            }
        }
        comparison.figures.printMedians();
    }

    /// Loads the client's classes, which would otherwise count towards the first measured start.
    private void warmTheClient() throws IOException, InterruptedException {
        Path directory = ScratchFolder.create("benchmark");
        try (var broker = RunningBroker.start(contestants.getFirst(), directory, nextPort())) {
            System.out.printf(Locale.ROOT, "warm-up start %.2f s (not counted)%n", broker.startSeconds());
        }
    }

    private void measure(Contestant contestant, int round) throws IOException, InterruptedException {
        Path directory = ScratchFolder.create("benchmark");
        String name = contestant.name();
        try (var broker = RunningBroker.start(contestant, directory, nextPort())) {
            figures.add(round, name, "start s", broker.startSeconds());
            Thread.sleep(2_000);
            ProcessUsage before = broker.usage();
            figures.add(round, name, "memory MiB", before.residentMebibytes());
            FullSpeed speed = FullSpeed.of(broker.bootstrapServers(), "performance", records, directory);
            ProcessUsage after = broker.usage();
            double gigabytes = (double) records * FullSpeed.RECORD_BYTES / 1e9;
            figures.add(round, name, "throughput MB/s", speed.megabytesPerSecond());
            figures.add(round, name, "p50 ms", speed.p50Ms());
            figures.add(round, name, "p99 ms", speed.p99Ms());
            figures.add(round, name, "cpu s/GB", (after.cpuSeconds() - before.cpuSeconds()) / gigabytes);
            figures.add(round, name, "memory under load MiB", after.residentMebibytes());
        }
    }

    private int nextPort() {
        port += PORTS_OF_THE_GREEDIEST;
        return port;
    }
}
