package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntPredicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures the throughput of one producer with 1 KiB records and default settings (acks=all, idempotence, 16 KiB
/// batches). Unlike [FullSpeed], it runs in this JVM, so the client is warmed up after the first run.
final class Flood {
    private Flood() {}

    /// Sends the given volume, spread evenly over the topics.
    ///
    /// @param label prefix for the metric names
    static void measure(Turn turn, String label, List<String> topics, int megabytes)
            throws IOException, InterruptedException, ExecutionException {
        measure(turn, label, topics, sent -> sent < megabytes * 1_000_000L / FullSpeed.RECORD_BYTES);
    }

    /// @param goesOn decides from the number of records sent whether to send another
    static void measure(Turn turn, String label, List<String> topics, IntPredicate goesOn)
            throws IOException, InterruptedException, ExecutionException {
        var records = topics.stream()
                .map(topic -> new ProducerRecord<byte[], byte[]>(topic, new byte[FullSpeed.RECORD_BYTES]))
                .toList();
        var failure = new CompletableFuture<Void>();
        try (var producer = new KafkaProducer<>(turn.client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (var record : records) {
                producer.send(record).get();
            }
            double cpuBefore = turn.cpuSeconds();
            long beginNs = System.nanoTime();
            int sent = 0;
            for (; goesOn.test(sent); sent++) {
                var _ = producer.send(records.get(sent % records.size()), (_, error) -> {
                    if (error != null) {
                        failure.completeExceptionally(error);
                    }
                });
            }
            producer.flush();
            if (failure.isDone()) {
                failure.get();
            }
            double megabytes = sent / 1e6 * FullSpeed.RECORD_BYTES;
            turn.add(label + "throughput MB/s", megabytes * 1e9 / (System.nanoTime() - beginNs));
            turn.add(label + "cpu s/GB, all nodes", (turn.cpuSeconds() - cpuBefore) * 1_000 / megabytes);
        }
    }
}
