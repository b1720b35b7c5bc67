package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/// Measures the cost of replicating to every node: throughput and CPU time at full speed on three partitions, and
/// latency at 500 records per second. With a single node, also measures the disk's fsync latency at that rate.
///
/// Usage: `Replicated ROUNDS MEGABYTES`. With `-Dfresh=true`, each measurement has a new cluster and one warm-up.
public final class Replicated {
    private static final String TOPIC = "replicated";
    private static final int PARTITIONS = 3;
    private static final int STEADY_SECONDS = 4;
    private static final int WARM_UPS = 3;
    private static final int FSYNCS = 500;
    private static final long FSYNC_PERIOD_NS = 2_000_000;

    private final int megabytes;

    private Replicated(int megabytes) {
        this.megabytes = megabytes;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var replicated = new Replicated(Integer.parseInt(arguments[1]));
        int rounds = Integer.parseInt(arguments[0]);
        if (Boolean.getBoolean("fresh")) {
            Turns.take(rounds, turn -> {
                replicated.prepare(turn.inRound(0), 1);
                replicated.measure(turn);
            });
        } else {
            Turns.takeWarm(rounds, turn -> replicated.prepare(turn, WARM_UPS), replicated::measure);
        }
    }

    private void prepare(Turn turn, int warmUps) throws IOException, InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            ReplicatedTopic.create(admin, TOPIC, PARTITIONS, turn.cluster().nodes());
        }
        for (int round = 0; round < warmUps; round++) {
            measure(turn);
        }
    }

    private void measure(Turn turn) throws IOException, InterruptedException, ExecutionException {
        // Flush the other broker's dirty pages, so that their write-back does not affect this measurement.
        new ProcessBuilder("sync").start().waitFor();
        SteadyRate.measure(turn, "", TOPIC, STEADY_SECONDS);
        if (turn.setup().certificates().isEmpty()) {
            try (var admin = Admin.create(turn.client());
                    var client = new RawClient(admin, new TopicPartition(TOPIC, 0))) {
                turn.add("raw client, acknowledged p50 ms", client.acknowledgementMs());
            }
        }
        if (turn.cluster().nodes() == 1) {
            turn.add("write and fsync p50 ms", fsyncMs());
        }
        Flood.measure(turn, "", List.of(TOPIC), megabytes);
        turn.add("memory MiB, all nodes", turn.residentMebibytes());
    }

    private static double fsyncMs() throws IOException {
        try (var file = FileChannel.open(
                ScratchFolder.create("fsync").resolve("file"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            var ms = new double[FSYNCS];
            for (int number = 0; number < FSYNCS; number++) {
                long beginNs = System.nanoTime();
                file.write(ByteBuffer.allocate(FullSpeed.RECORD_BYTES));
                file.force(false);
                ms[number] = (System.nanoTime() - beginNs) / 1e6;
                SteadyRate.sleepUntil(beginNs + FSYNC_PERIOD_NS);
            }
            Arrays.sort(ms);
            return ms[FSYNCS / 2];
        }
    }
}
