package io.highwater.broker.compatibility.transaction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/// The program of a [Driver] for Apache Kafka's Java client, in the version that is first on the class path.
final class JavaProducers {
    private JavaProducers() {}

    /// Executes the commands for one producer.
    interface Commands {
        void run(String command, List<String> arguments) throws Exception;
    }

    static void main(String[] arguments) {
        String name = arguments[1];
        serve(arguments[0], name, settings -> {
            var producer = new KafkaProducer<String, String>(settings);
            producer.initTransactions();
            return (command, words) -> {
                switch (command) {
                    case "begin" -> producer.beginTransaction();
                    case "send" -> producer.send(record(name, words)).get();
                    case "offset" -> producer.sendOffsetsToTransaction(offset(name, words), group(name));
                    case "commit" -> producer.commitTransaction();
                    default -> producer.abortTransaction();
                }
            };
        });
    }

    static void serve(String bootstrapServers, String name, Function<Map<String, Object>, Commands> start) {
        var producers = new HashMap<String, Commands>();
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            List<String> words = List.of(line.split(" "));
            try {
                if (words.get(1).equals("start")) {
                    producers.put(
                            words.get(0),
                            start.apply(Map.of(
                                    "bootstrap.servers",
                                    bootstrapServers,
                                    "transactional.id",
                                    name + "-" + words.get(2),
                                    "transaction.timeout.ms",
                                    words.get(3),
                                    "key.serializer",
                                    StringSerializer.class,
                                    "value.serializer",
                                    StringSerializer.class)));
                } else {
                    producers.get(words.get(0)).run(words.get(1), words.subList(2, words.size()));
                }
                IO.println("ok");
            } catch (Exception e) {
                IO.println(Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                        .toList()
                        .getLast()
                        .getClass()
                        .getSimpleName());
            }
        }
    }

    static ProducerRecord<String, String> record(String topic, List<String> words) {
        return new ProducerRecord<>(topic, Integer.valueOf(words.get(0)), null, words.get(1));
    }

    static Map<TopicPartition, OffsetAndMetadata> offset(String topic, List<String> words) {
        return Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(Long.parseLong(words.get(0))));
    }

    @SuppressWarnings("removal") // the replacement API needs a consumer
    static ConsumerGroupMetadata group(String name) {
        return new ConsumerGroupMetadata(name);
    }
}
