package io.highwater.outbox.consume.internal.client;

import io.highwater.kafka.ConnectTimeouts;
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

/// The clients of typed listeners. They reach the cluster as the application's own do, but carry bytes, whatever
/// serializers and transactions the application has.
public final class KafkaClients implements AutoCloseable {
    /// What the inbox and the commits rest on.
    private static final Map<String, Object> CONSUMER = Map.of(
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
            ByteArrayDeserializer.class,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
            ByteArrayDeserializer.class,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            // A topic that a consumer has asked into being has the broker's defaults, not its owner's settings.
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
            false,
            // The relay writes in transactions.
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            "read_committed");

    /// Unless the application says otherwise.
    private static final Map<String, Object> CONSUMER_DEFAULTS =
            Map.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest", ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 100);

    /// A record's offset is committed when its dead letter is acknowledged.
    private static final Map<String, Object> PRODUCER = Map.of(
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.ACKS_CONFIG, "all");

    private final DefaultKafkaConsumerFactory<byte[], byte[]> consumers;
    private final DefaultKafkaProducerFactory<byte[], byte[]> producers;

    /// @param consumer the settings of the application's consumers
    /// @param producer the settings of its producers
    /// @param negotiates whether the [GroupProtocol] is chosen by the cluster
    public KafkaClients(Map<String, Object> consumer, Map<String, Object> producer, boolean negotiates) {
        var reading = new HashMap<>(CONSUMER_DEFAULTS);
        reading.putAll(consumer);
        reading.putAll(CONSUMER);
        ConnectTimeouts.addDefaults(reading);
        consumers = new TypedConsumerFactory(reading, new GroupProtocol(adminOf(reading)), negotiates);

        var writing = new HashMap<>(producer);
        writing.putAll(PRODUCER);
        writing.put(ProducerConfig.LINGER_MS_CONFIG, 0); // The consumer waits for each dead letter.
        ConnectTimeouts.addDefaults(writing);
        writing.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        writing.remove(ProducerConfig.PARTITIONER_CLASS_CONFIG);
        producers = new DefaultKafkaProducerFactory<>(writing);
    }

    /// Lets what watches the application's consumers, such as Micrometer, see these too.
    @SuppressWarnings("unchecked") // They get the consumer, not its records.
    public void watchLike(ConsumerFactory<?, ?> application) {
        ((ConsumerFactory<byte[], byte[]>) application).getListeners().forEach(consumers::addListener);
    }

    public ConsumerFactory<byte[], byte[]> consumers() {
        return consumers;
    }

    public KafkaOperations<byte[], byte[]> deadLetters() {
        return new KafkaTemplate<>(producers);
    }

    public int maxPollRecords() {
        return Integer.parseInt(
                String.valueOf(consumers.getConfigurationProperties().get(ConsumerConfig.MAX_POLL_RECORDS_CONFIG))
                        .strip());
    }

    /// The settings of an admin client with the consumers' address and login.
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

    /// The cluster's address, for the log.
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
