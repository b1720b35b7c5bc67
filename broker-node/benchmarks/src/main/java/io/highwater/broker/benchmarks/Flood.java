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

/// Records of 1 KiB from one producer with its default settings: acks=all, idempotence, batches of 16 KiB. Unlike
/// [FullSpeed] it runs in this JVM, so the client is warm from the second time on.
final class Flood {
    private Flood() {}

    /// Each topic gets an equal part.
    ///
    /// @param label comes before the name of each figure
    static void measure(Turn turn, String label, List<String> topics, int megabytes)
            throws IOException, InterruptedException, ExecutionException {
        measure(turn, label, topics, sent -> sent < megabytes * 1_000_000L / FullSpeed.RECORD_BYTES);
    }

    /// @param goesOn whether another record follows so many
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
