package io.highwater.listeners.internal.client;

import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.internal.Scan;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/// Kafka clients for dead letters and their notes. They lack the application's interceptors, which expect its messages.
///
/// Thread-safety: none.
public final class DeadLetterClients implements AutoCloseable {

    private static final Duration SCAN_TIMEOUT = Duration.ofMinutes(10);

    private final Map<String, Object> connection;
    private final Consumer<byte[], byte[]> consumer;
    private @Nullable Producer<byte[], byte[]> producer;

    public DeadLetterClients(Map<String, Object> connection) {
        this.connection = TopicProvisioner.impatient(connection);
        this.consumer =
                new KafkaConsumer<>(with(Scan.SETTINGS), new ByteArrayDeserializer(), new LimitedBytesDeserializer());
    }

    public Scan scan() {
        return new Scan(consumer, SCAN_TIMEOUT);
    }

    /// Opens the producer when it is first needed, which in most applications is never.
    public Producer<byte[], byte[]> producer() {
        if (producer == null) {
            producer = new KafkaProducer<>(
                    with(DeadLetterPurge.PRODUCER_SETTINGS), new ByteArraySerializer(), new ByteArraySerializer());
        }
        return producer;
    }

    public Admin newAdmin() {
        return Admin.create(connection);
    }

    private Map<String, Object> with(Map<String, Object> own) {
        var settings = new HashMap<>(connection);
        settings.putAll(own);
        return settings;
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
