package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Measures the CPU and memory usage of many idle partitions, which one consumer group polls with default settings.
///
/// Usage: `Idle ROUNDS PARTITIONS SECONDS [CONSUMERS]`
public final class Idle {
    private static final String TOPIC = "idle";
    private static final int SECONDS_TO_SETTLE = 45;

    private final int partitions;
    private final int seconds;
    private final int consumers;

    private Idle(int partitions, int seconds, int consumers) {
        this.partitions = partitions;
        this.seconds = seconds;
        this.consumers = consumers;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var idle = new Idle(
                Integer.parseInt(arguments[1]),
                Integer.parseInt(arguments[2]),
                arguments.length > 3 ? Integer.parseInt(arguments[3]) : 0);
        Turns.takeWarm(Integer.parseInt(arguments[0]), idle::prepare, idle::measure);
    }

    private void prepare(Turn turn) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            ReplicatedTopic.create(admin, TOPIC, partitions, turn.cluster().nodes());
        }
        Map<String, Object> client = turn.client();
        client.put("group.id", TOPIC);
        var assigned = new CountDownLatch(Math.min(consumers, partitions));
        for (int number = 0; number < consumers; number++) {
            Thread.ofPlatform().daemon().start(() -> consume(client, assigned));
        }
        assigned.await();
        TimeUnit.SECONDS.sleep(SECONDS_TO_SETTLE);
    }

    /// Joins the group and polls until this JVM exits.
    private static void consume(Map<String, Object> client, CountDownLatch assigned) {
        try (var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofSeconds(1));
            }
            assigned.countDown();
            consumer.poll(Duration.ofDays(1));
        }
    }

    private void measure(Turn turn) throws IOException, InterruptedException {
        double cpuBefore = turn.cpuSeconds();
        TimeUnit.SECONDS.sleep(seconds);
        turn.add("cpu, % of a core, all nodes", (turn.cpuSeconds() - cpuBefore) / seconds * 100);
        turn.add("memory MiB, all nodes", turn.residentMebibytes());
    }
}
