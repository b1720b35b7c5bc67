package io.highwater.listeners.internal.client;

import io.highwater.kafka.internal.ConnectTimeouts;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.core.KafkaTemplate;

/// The Kafka clients of typed listeners. They use the application's connection settings, but always transfer byte
/// arrays, and ignore its serializers and transactions.
public final class KafkaClients implements AutoCloseable {
    /// Fixed consumer settings, on which the inbox and the offset commits rely.
    private static final Map<String, Object> CONSUMER = Map.of(
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
            ByteArrayDeserializer.class,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
            LimitedBytesDeserializer.class,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            // An auto-created topic would have the broker's defaults, not its owner's settings.
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
            false,
            // The relay writes in transactions.
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            "read_committed");

    /// Consumer settings that the application may override.
    private static final Map<String, Object> CONSUMER_DEFAULTS =
            Map.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest", ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 100);

    /// Fixed producer settings. A record's offset is committed once its dead letter is acknowledged.
    private static final Map<String, Object> PRODUCER = Map.of(
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.ACKS_CONFIG, "all");

    private final DefaultKafkaConsumerFactory<byte[], byte[]> consumers;
    private final DefaultKafkaProducerFactory<byte[], byte[]> producers;

    /// @param consumer the settings of the application's consumers
    /// @param producer the settings of the application's producers
    /// @param negotiates whether the [GroupProtocol] is negotiated with the cluster
    public KafkaClients(Map<String, Object> consumer, Map<String, Object> producer, boolean negotiates) {
        var reading = new HashMap<>(CONSUMER_DEFAULTS);
        reading.putAll(consumer);
        reading.putAll(CONSUMER);
        ConnectTimeouts.addDefaults(reading);
        consumers = new TypedConsumerFactory(reading, new GroupProtocol(adminOf(reading)), negotiates);

        var writing = new HashMap<>(producer);
        writing.putAll(PRODUCER);
        writing.put(ProducerConfig.LINGER_MS_CONFIG, 0); // A worker waits for each dead letter.
        ConnectTimeouts.addDefaults(writing);
        writing.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        writing.remove(ProducerConfig.PARTITIONER_CLASS_CONFIG);
        producers = new DefaultKafkaProducerFactory<>(writing);
    }

    /// Applies the listeners of the application's consumer factory, such as Micrometer's, to these consumers.
    @SuppressWarnings("unchecked") // The factory's listeners get only the consumer, not its records.
    public void watchLike(ConsumerFactory<?, ?> application) {
        ((ConsumerFactory<byte[], byte[]>) application).getListeners().forEach(consumers::addListener);
    }

    public ConsumerFactory<byte[], byte[]> consumers() {
        return consumers;
    }

    public KafkaOperations<byte[], byte[]> deadLetters() {
        return new KafkaTemplate<>(producers);
    }

    /// Returns admin client settings with the consumers' addresses and credentials.
    public Map<String, Object> admin() {
        return adminOf(consumers.getConfigurationProperties());
    }

    public static Map<String, Object> adminOf(Map<String, Object> consumer) {
        var settings = new HashMap<>(consumer);
        settings.remove(ConsumerConfig.CLIENT_ID_CONFIG);
        settings.keySet()
                .removeIf(name -> ConsumerConfig.configNames().contains(name)
                        && !AdminClientConfig.configNames().contains(name));
        return settings;
    }

    /// Returns the bootstrap servers, for log messages.
    public String cluster() {
        var servers = consumers.getConfigurationProperties().get(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG);
        return servers instanceof Collection<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : String.valueOf(servers);
    }

    @Override
    public void close() {
        producers.destroy();
    }
}
