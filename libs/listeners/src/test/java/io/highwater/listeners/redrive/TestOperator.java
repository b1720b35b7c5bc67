package io.highwater.listeners.redrive;

import io.highwater.kafka.deadletter.DeadLetterOperations;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.Plan;
import io.highwater.kafka.deadletter.Selection;
import io.highwater.kafka.internal.Scan;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Does what the command does, in a test or as a process that a test can kill.
public final class TestOperator implements AutoCloseable {

    private final Admin admin;
    private final Consumer<byte[], byte[]> consumer;
    private final Producer<byte[], byte[]> producer;
    private final DeadLetterOperations operations;
    private final String topic;

    /// @param origin the topic that the listeners read
    public TestOperator(String bootstrapServers, String origin) {
        var client = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrapServers));
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
        client.putAll(Scan.SETTINGS);
        consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        operations = new DeadLetterOperations(new Scan(consumer, Duration.ofMinutes(1)), admin, new HashMap<>());
        topic = origin + DeadLetterTopics.SUFFIX;
    }

    /// Redrives the first dead letter, and then waits to be killed.
    public static void main(String[] arguments) throws Exception {
        try (var operator = new TestOperator(arguments[0], arguments[1])) {
            var plan = operator.plan(Selection.Action.REDRIVE, "");
            operator.operations.carryOut(plan, operator.producer, "olga", "killed", Duration.ofMinutes(5));
        }
    }

    public Plan plan(Selection.Action action, String group) {
        return operations.plan(new Selection(action, topic, group, ""));
    }

    public List<Plan.Item> waiting() {
        return operations.list(topic, "", "").items();
    }

    public void carryOut(Plan plan) throws Exception {
        operations.carryOut(plan, producer, "olga", "mended", Duration.ZERO);
    }

    public void redrive() throws Exception {
        carryOut(plan(Selection.Action.REDRIVE_IN_ANY_ORDER, ""));
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
        admin.close();
    }
}
