package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/// Measures the brokers' throughput and CPU time without client overhead: two [RawClient]s, with a partition each,
/// write batches of one size for a second and read them back. A [BareSocket] is the baseline in each round.
///
/// Each measurement deletes its topic, so that the next one reuses the same pages of the page cache. In a virtual
/// machine, the first use of a page can cost several times as much as a later one.
///
/// Usage: `RawRequests ROUNDS BATCH_KIB...`
public final class RawRequests {
    private static final int WARM_UPS = 4;
    private static final int FETCH_BYTES = 1 << 20;
    private static final long DURATION_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<Integer> batchSizes;
    private int topics;

    /// A load generator whose methods run until `untilNs` ([System#nanoTime]) and return the bytes of whole
    /// batches.
    interface Client extends Closeable {
        long produce(int batchBytes, long untilNs) throws IOException;

        /// Reads the log repeatedly.
        long fetch(int maxBytes, long untilNs) throws IOException;
    }

    private interface Work {
        long bytes(Client client, long untilNs) throws IOException;
    }

    private RawRequests(List<Integer> batchSizes) {
        this.batchSizes = batchSizes;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var benchmark = new RawRequests(
                Stream.of(arguments).skip(1).map(Integer::valueOf).toList());
        Turns.takeWarm(Integer.parseInt(arguments[0]), benchmark::warmUp, benchmark::measure);
    }

    private void warmUp(Turn turn) throws IOException, InterruptedException, ExecutionException {
        for (int round = 0; round < WARM_UPS * turn.cluster().nodes(); round++) {
            measure(turn);
        }
    }

    private void measure(Turn turn) throws IOException, InterruptedException, ExecutionException {
        for (int kibibytes : batchSizes) {
            measureBrokers(turn, kibibytes);
            if (turn.round() > 0 && turn.name().equals(turn.setup().clusters().getLast())) {
                measureBareSocket(turn, kibibytes);
            }
        }
    }

    private void measureBrokers(Turn turn, int kibibytes) throws IOException, InterruptedException, ExecutionException {
        String topic = "raw-" + topics++;
        try (var admin = Admin.create(turn.client())) {
            ReplicatedTopic.create(admin, topic, 2, turn.cluster().nodes()).awaitLeaders();
            try (var first = new RawClient(admin, new TopicPartition(topic, 0));
                    var second = new RawClient(admin, new TopicPartition(topic, 1))) {
                for (var work : workloads(kibibytes)) {
                    double cpuBefore = turn.cpuSeconds();
                    Transfer done = run(work.getValue(), first, second);
                    turn.add(work.getKey() + " MB/s", done.megabytes() / done.seconds());
                    turn.add(work.getKey() + " cpu s/GB", (turn.cpuSeconds() - cpuBefore) * 1_000 / done.megabytes());
                }
            }
            admin.deleteTopics(List.of(topic)).all().get();
        }
        turn.awaitIdle();
    }

    private static void measureBareSocket(Turn turn, int kibibytes)
            throws IOException, InterruptedException, ExecutionException {
        Path folder = ScratchFolder.create("bare-socket");
        try (var first = new BareSocket(folder.resolve("0"));
                var second = new BareSocket(folder.resolve("1"))) {
            for (var work : workloads(kibibytes)) {
                Transfer done = run(work.getValue(), first, second);
                turn.figures()
                        .add(turn.round(), "bare-socket", work.getKey() + " MB/s", done.megabytes() / done.seconds());
            }
        }
        turn.awaitIdle();
    }

    private static List<Map.Entry<String, Work>> workloads(int kibibytes) {
        return List.of(
                Map.entry(kibibytes + " KiB: produce", (client, untilNs) -> client.produce(kibibytes * 1024, untilNs)),
                Map.entry(kibibytes + " KiB: fetch 1 MiB", (client, untilNs) -> client.fetch(FETCH_BYTES, untilNs)));
    }

    private record Transfer(double megabytes, double seconds) {}

    private static Transfer run(Work work, Client first, Client second)
            throws IOException, InterruptedException, ExecutionException {
        long beginNs = System.nanoTime();
        var other = new FutureTask<>(() -> work.bytes(second, beginNs + DURATION_NS));
        Thread.ofPlatform().daemon().start(other);
        long bytes = work.bytes(first, beginNs + DURATION_NS) + other.get();
        return new Transfer(bytes / 1e6, (System.nanoTime() - beginNs) / 1e9);
    }
}
