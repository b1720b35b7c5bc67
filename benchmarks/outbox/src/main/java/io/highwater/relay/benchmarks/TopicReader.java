package io.highwater.relay.benchmarks;

import io.highwater.relay.benchmarks.bank.Deposited;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import tools.jackson.databind.json.JsonMapper;

/// A `read_committed` consumer that runs on its own thread.
final class TopicReader implements AutoCloseable {
    private final FutureTask<?> reading;
    private volatile boolean isClosed;

    TopicReader(String bootstrapServers, Arrivals arrivals) {
        reading = new FutureTask<>(() -> read(bootstrapServers, arrivals), true);
        Thread.ofPlatform().daemon().start(reading);
    }

    private void read(String bootstrapServers, Arrivals arrivals) {
        var settings = Map.<String, Object>of(
                "bootstrap.servers",
                bootstrapServers,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(consumer.partitionsFor(Deposited.TOPIC).stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                    .toList());
            while (!isClosed) {
                for (var record : consumer.poll(Duration.ofMillis(500))) {
                    arrivals.add(JsonMapper.shared().readValue(record.value(), Deposited.class), System.nanoTime());
                }
            }
        }
    }

    @Override
    public void close() throws InterruptedException, ExecutionException {
        isClosed = true;
        reading.get();
    }
}
