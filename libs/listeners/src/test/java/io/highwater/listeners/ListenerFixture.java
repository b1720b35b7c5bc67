package io.highwater.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.outbox.AfterCommit;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.util.Assert;
import tools.jackson.databind.json.JsonMapper;

/// Gives each test its own topic with two partitions, and its own group.
@SpringBootTest(classes = TestApplication.class)
@Import(ListeningIT.Handlers.class) // Shares one application context among the tests.
abstract class ListenerFixture {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    @Autowired
    KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    KafkaClients clients;

    @Autowired
    MeterRegistry meters;

    @Autowired
    ApplicationContext shared;

    @Autowired
    @Qualifier(MessageListenerContainerFactory.NAME)
    private MessageListenerContainerFactory containers;

    /// The name of both the topic and the group.
    final String name = "notes-" + UUID.randomUUID();

    final TopicPartition first = new TopicPartition(name, 0);

    /// The keys of the notes that have taken effect. Those that begin with `bad` fail.
    final List<String> handled = new CopyOnWriteArrayList<>();

    @AutoClose
    final Admin admin = Admin.create(Map.of("bootstrap.servers", TestBroker.bootstrapServers()));

    private final List<MessageListenerContainer> members = new ArrayList<>();
    private final List<ProducerFactory<?, ?>> transactionalProducers = new ArrayList<>();

    @MessageType("Note.v1")
    record Note(String key) {}

    @BeforeEach
    void createTopics() throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 2, (short) 1), new NewTopic(name + "-dlt", 2, (short) 1)))
                .all()
                .get();
    }

    @AfterEach
    void stop() {
        members.forEach(MessageListenerContainer::stop);
        transactionalProducers.forEach(ProducerFactory::reset);
    }

    /// Creates a listener container, without starting it.
    ConcurrentMessageListenerContainer<byte[], byte[]> member(Map<String, String> settings) {
        return member(containers, settings);
    }

    ConcurrentMessageListenerContainer<byte[], byte[]> member(
            MessageListenerContainerFactory factory, Map<String, String> settings) {
        var member = factory.createContainer(new NoteReceiver(name, name, Note.class, note -> handle((Note) note)));
        member.getContainerProperties().getKafkaConsumerProperties().putAll(settings);
        members.add(member);
        return member;
    }

    KafkaTransactionManager<byte[], byte[]> kafkaTransactions() {
        var producers = new DefaultKafkaProducerFactory<byte[], byte[]>(
                kafka.getProducerFactory().getConfigurationProperties());
        producers.setTransactionIdPrefix(name);
        transactionalProducers.add(producers);
        return new KafkaTransactionManager<>(producers);
    }

    private void handle(Note note) {
        Assert.state(!note.key().startsWith("bad"), "no good");
        AfterCommit.run(() -> handled.add(note.key()));
    }

    void send(int partition, String... keys) {
        Stream.of(keys).map(key -> kafka.send(record(partition, key))).toList().forEach(CompletableFuture::join);
    }

    ProducerRecord<byte[], byte[]> record(int partition, String key) {
        var record = new ProducerRecord<>(
                name, partition, key.getBytes(UTF_8), JsonMapper.shared().writeValueAsBytes(new Note(key)));
        record.headers()
                .add("ce_id", UUID.randomUUID().toString().getBytes(UTF_8))
                .add("ce_type", "Note.v1".getBytes(UTF_8));
        return record;
    }

    long deadLetterCount() throws Exception {
        var deadLetters = new TopicPartition(name + "-dlt", 0);
        return admin.listOffsets(Map.of(deadLetters, OffsetSpec.latest()))
                .partitionResult(deadLetters)
                .get()
                .offset();
    }

    /// Returns the committed offset of the first partition, or -1 if there is none.
    long committed() throws Exception {
        var offset = admin.listConsumerGroupOffsets(name)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(first);
        return offset == null ? -1 : offset.offset();
    }

    static void awaitThat(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }
}
