package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures latency without queueing: 500 records of 1 KiB per second to one partition, with acks=all, `linger.ms=0`
/// and a consumer at the log end. `kafka-producer-perf-test` reports only whole milliseconds, too coarse here.
final class SteadyRate {
    private static final int PER_SECOND = 500;
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1) / PER_SECOND;

    /// Number of initial records that are not measured, because the clients are still connecting.
    private static final int LEAD_IN = PER_SECOND;

    private SteadyRate() {}

    /// @param label prefix for the metric names
    static void measure(Turn turn, String label, String topic, int seconds)
            throws InterruptedException, ExecutionException {
        measure(turn.client(), (name, value) -> turn.add(label + name, value), topic, seconds);
    }

    static void measure(Map<String, Object> client, ObjDoubleConsumer<String> figures, String topic, int seconds)
            throws InterruptedException, ExecutionException {
        client.put("linger.ms", 0);
        var partition = new TopicPartition(topic, 0);
        var acknowledgedNs = new long[LEAD_IN + PER_SECOND * seconds];
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
                var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var record = new ProducerRecord<byte[], byte[]>(topic, 0, null, new byte[FullSpeed.RECORD_BYTES]);
            consumer.assign(List.of(partition));
            consumer.seek(partition, producer.send(record).get().offset() + 1);
            var readNs = CompletableFuture.supplyAsync(
                    () -> read(consumer, acknowledgedNs.length),
                    task -> Thread.ofPlatform().daemon().start(task));
            long beginNs = System.nanoTime();
            var answers = new ArrayList<Future<?>>();
            for (int number : IntStream.range(0, acknowledgedNs.length).toArray()) {
                sleepUntil(beginNs + number * PERIOD_NS);
                answers.add(producer.send(record, (_, _) -> acknowledgedNs[number] = System.nanoTime()));
            }
            for (Future<?> answer : answers) {
                answer.get();
            }
            report(figures, "end to end", beginNs, readNs.get());
            report(figures, "acknowledged", beginNs, acknowledgedNs);
        }
    }

    private static long[] read(KafkaConsumer<?, ?> consumer, int records) {
        var readNs = new long[records];
        for (int read = 0; read < records; ) {
            int more = consumer.poll(Duration.ofSeconds(1)).count();
            Arrays.fill(readNs, read, read + more, System.nanoTime());
            read += more;
        }
        return readNs;
    }

    /// Reports latency percentiles, measured from each record's scheduled send time so that a late send counts.
    private static void report(ObjDoubleConsumer<String> figures, String figure, long beginNs, long[] doneNs) {
        double[] ms = IntStream.range(LEAD_IN, doneNs.length)
                .mapToDouble(number -> (doneNs[number] - beginNs - number * PERIOD_NS) / 1e6)
                .sorted()
                .toArray();
        figures.accept(figure + " p50 ms", ms[ms.length / 2]);
        figures.accept(figure + " p99 ms", ms[ms.length * 99 / 100]);
    }

    static void sleepUntil(long dueNs) {
        for (long left = dueNs - System.nanoTime(); left > 0; left = dueNs - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
