package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;

/// Measures the latency of a quiet topic while a producer writes to a busy topic at full speed.
///
/// Usage: `Bystander ROUNDS PARTITIONS`, where `PARTITIONS` applies to the busy topic
public final class Bystander {
    private static final String BUSY = "busy";
    private static final String QUIET = "quiet";
    private static final int STEADY_SECONDS = 2;
    private static final int WARM_UPS = 3;

    private Bystander() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        int partitions = Integer.parseInt(arguments[1]);
        Turns.takeWarm(Integer.parseInt(arguments[0]), turn -> prepare(turn, partitions), Bystander::measure);
    }

    private static void prepare(Turn turn, int partitions)
            throws IOException, InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            ReplicatedTopic.create(admin, BUSY, partitions, turn.cluster().nodes());
            ReplicatedTopic.create(admin, QUIET, 1, turn.cluster().nodes());
        }
        for (int round = 0; round < WARM_UPS; round++) {
            measure(turn);
        }
    }

    private static void measure(Turn turn) throws IOException, InterruptedException, ExecutionException {
        // Flush the other broker's dirty pages, so that their write-back does not affect this measurement.
        new ProcessBuilder("sync").start().waitFor();
        var isOver = new AtomicBoolean();
        var flood = new FutureTask<>(() -> {
            Flood.measure(turn, "busy: ", List.of(BUSY), _ -> !isOver.get());
            return true;
        });
        Thread.ofPlatform().daemon().start(flood);
        try {
            SteadyRate.measure(turn, "quiet: ", QUIET, STEADY_SECONDS);
        } finally {
            isOver.set(true);
        }
        flood.get();
    }
}
