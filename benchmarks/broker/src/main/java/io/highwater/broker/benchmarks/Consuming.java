package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Measures one consumer with default settings that repeatedly reads a partition from the page cache.
///
/// Usage: `Consuming ROUNDS MEGABYTES`
public final class Consuming {
    private static final TopicPartition PARTITION = new TopicPartition("consumed", 0);
    private static final int WARM_UPS = 6;
    private static final long DURATION_NS = TimeUnit.SECONDS.toNanos(2);

    private Consuming() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Turns.takeWarm(
                Integer.parseInt(arguments[0]),
                turn -> prepare(turn, Integer.parseInt(arguments[1])),
                Consuming::measure);
    }

    private static void prepare(Turn turn, int megabytes) throws IOException, InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            ReplicatedTopic.create(admin, PARTITION.topic(), 1, turn.cluster().nodes());
        }
        Flood.measure(turn, "", List.of(PARTITION.topic()), megabytes);
        for (int round = 0; round < WARM_UPS; round++) {
            measure(turn);
        }
    }

    private static void measure(Turn turn) throws IOException, InterruptedException {
        try (var consumer =
                new KafkaConsumer<>(turn.client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            // Stop short of the log end, where a fetch would wait for new records.
            long lastOffset = consumer.position(PARTITION) * 9 / 10;
            double megabytes = 0;
            double cpuBefore = turn.cpuSeconds();
            long beginNs = System.nanoTime();
            while (System.nanoTime() - beginNs < DURATION_NS) {
                if (consumer.position(PARTITION) > lastOffset) {
                    consumer.seek(PARTITION, 0);
                }
                megabytes += consumer.poll(Duration.ofSeconds(1)).count() / 1e6 * FullSpeed.RECORD_BYTES;
            }
            turn.add("throughput MB/s", megabytes * 1e9 / (System.nanoTime() - beginNs));
            turn.add("cpu s/GB", (turn.cpuSeconds() - cpuBefore) * 1_000 / megabytes);
        }
        turn.awaitIdle();
    }
}
