package io.highwater.testkit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Creates the Kafka clients of an application under test.
final class Clients {
    private Clients() {}

    static KafkaProducer<String, String> producer(EmbeddedBroker broker, Map<String, String> settings) {
        return new KafkaProducer<>(settings(broker, settings), new StringSerializer(), new StringSerializer());
    }

    /// Returns a consumer that is subscribed to the topic, in a group named after the topic.
    static KafkaConsumer<String, String> consumer(EmbeddedBroker broker, String topic) {
        var settings = Map.of("group.id", topic, "auto.offset.reset", "earliest", "enable.auto.commit", "false");
        var consumer =
                new KafkaConsumer<>(settings(broker, settings), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static Map<String, Object> settings(EmbeddedBroker broker, Map<String, String> own) {
        var settings = new HashMap<String, Object>(own);
        settings.put("bootstrap.servers", broker.bootstrapServers());
        settings.put("retry.backoff.ms", "5");
        return settings;
    }
}
