package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import io.highwater.broker.benchmarks.failover.Cluster;
import io.highwater.broker.benchmarks.failover.NodeFault;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures how a slow in-sync follower affects another partition of its leader. The third node is paused for three
/// quarters of the time, which delays a producer's large records. The measured partition is on the other two nodes.
///
/// Usage: `SlowFollower ROUNDS MEGABYTES`
public final class SlowFollower {
    private static final String HELD = "held";
    private static final String OTHER = "other";
    private static final int STEADY_SECONDS = 2;
    private static final int HELD_RECORD_BYTES = 500_000;
    private static final int STILL_MS = 300;
    private static final int RUNNING_MS = 100;

    private final int megabytes;

    private SlowFollower(int megabytes) {
        this.megabytes = megabytes;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var benchmark = new SlowFollower(Integer.parseInt(arguments[1]));
        Turns.takeWarm(Integer.parseInt(arguments[0]), benchmark::prepare, benchmark::measure);
    }

    private void prepare(Turn turn) throws IOException, InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            ReplicatedTopic.createLedBy(1, admin, HELD, 1);
            admin.createTopics(List.of(new NewTopic(OTHER, Map.of(0, List.of(1, 2)))))
                    .all()
                    .get();
        }
        measure(turn);
    }

    private void measure(Turn turn) throws IOException, InterruptedException, ExecutionException {
        measure(turn, "quick: ", false);
        measure(turn, "slow: ", true);
    }

    private void measure(Turn turn, String label, boolean isSlow)
            throws IOException, InterruptedException, ExecutionException {
        var isOver = new AtomicBoolean();
        var waitedMs = new FutureTask<>(() -> hold(turn, isSlow, isOver));
        Thread.ofPlatform().daemon().start(waitedMs);
        try {
            SteadyRate.measure(turn, label, OTHER, STEADY_SECONDS);
            Flood.measure(turn, label, List.of(OTHER), megabytes);
        } finally {
            isOver.set(true);
        }
        turn.add(label + "shortest wait for it, ms", waitedMs.get());
    }

    /// Returns the shortest time until an acknowledgement, which shows whether the follower stayed in sync.
    private static double hold(Turn turn, boolean isSlow, AtomicBoolean isOver)
            throws IOException, InterruptedException, ExecutionException {
        var record = new ProducerRecord<byte[], byte[]>(HELD, new byte[HELD_RECORD_BYTES]);
        double shortestMs = Double.MAX_VALUE;
        try (var producer = new KafkaProducer<>(turn.client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(record).get();
            while (!isOver.get()) {
                if (isSlow) {
                    NodeFault.PAUSE.strike(turn.cluster(), Cluster.NODES);
                }
                long sentNs = System.nanoTime();
                var answeredNs = new long[1];
                var answer = producer.send(record, (_, _) -> answeredNs[0] = System.nanoTime());
                TimeUnit.MILLISECONDS.sleep(STILL_MS);
                if (isSlow) {
                    NodeFault.PAUSE.end(turn.cluster(), Cluster.NODES);
                }
                answer.get();
                shortestMs = Math.min(shortestMs, (answeredNs[0] - sentNs) / 1e6);
                TimeUnit.MILLISECONDS.sleep(RUNNING_MS);
            }
        }
        return shortestMs;
    }
}
