package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SerializationException;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.util.Assert;

/// With the starter, a listener without a message class also gets per-key retries and monitoring of its position.
@Tag("full")
@SpringBootTest(classes = TestApplication.class, properties = "highwater.listener.attempts=1000")
@Import(UntypedListenersIT.Listening.class)
@DirtiesContext
class UntypedListenersIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    @AutoClose
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", TestBroker.bootstrapServers()));

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private KafkaListenerEndpointRegistry containers;

    @Autowired
    private Listening listening;

    @Autowired
    @Qualifier("lostRecordsHealthIndicator")
    private HealthIndicator lostRecords;

    @Test
    void otherKeysPassAFailingRecordAndTheOffsetWaitsForIt() throws Exception {
        send("keyed", "ann 1", "bad 1", "bad 2", "ann 2");

        containers.getListenerContainer("keyed").start();

        eventually().untilAsserted(() -> assertThat(listening.keyed).containsExactly("ann 1", "ann 2"));
        eventually().until(() -> committed("keyed") == 1);
        listening.isMended = true;
        eventually().until(() -> committed("keyed") == 4);
        assertThat(listening.keyed).containsExactly("ann 1", "ann 2", "bad 1", "bad 2");
    }

    @Test
    void recordsThatWereDeletedUnreadAreReported() throws Exception {
        var container = containers.getListenerContainer("behind");
        send("behind", "ann 1");
        container.start();
        eventually().until(() -> committed("behind") == 1);
        container.stop();
        send("behind", "ann 2", "ann 3");
        admin.deleteRecords(Map.of(new TopicPartition("behind", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();

        container.start();

        eventually().untilAsserted(() -> assertThat(listening.behind).containsExactly("ann 1", "ann 3"));
        eventually()
                .untilAsserted(() -> assertThat(lostRecords.health().toString()).contains("behind"));
    }

    @Test
    void aBatchWhoseInterceptorFailsIsDeliveredAgain() {
        send("batched", "ann 1", "ann 2");

        containers.getListenerContainer("batched").start();

        eventually().until(() -> committed("batched") == 2);
        assertThat(listening.batched).containsExactly("ann 1", "ann 2");
    }

    @Test
    void aBatchWhoseInterceptorFailsBeforeAKafkaTransactionIsDeliveredAgain() {
        var producers =
                new DefaultKafkaProducerFactory<>(kafka.getProducerFactory().getConfigurationProperties());
        producers.setTransactionIdPrefix("untyped-");
        var container = containers.getListenerContainer("transacted");
        container.getContainerProperties().setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        send("transacted", "ann 1", "ann 2");

        container.start();

        try {
            eventually().until(() -> committed("transacted") == 2);
            assertThat(listening.transacted).containsExactly("ann 1", "ann 2");
        } finally {
            container.stop();
            producers.destroy();
        }
    }

    /// Sends each value with its first word as the record key.
    private void send(String topic, String... values) {
        for (var value : values) {
            kafka.send(topic, 0, value.substring(0, value.indexOf(' ')).getBytes(UTF_8), value.getBytes(UTF_8))
                    .join();
        }
    }

    /// Returns the committed offset of the group that is named after the topic, or -1 if there is none.
    private long committed(String topic) throws Exception {
        var offset = admin.listConsumerGroupOffsets(topic)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0));
        return offset == null ? -1 : offset.offset();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }

    @TestConfiguration
    static class Listening {
        final List<String> keyed = new CopyOnWriteArrayList<>();
        final List<String> behind = new CopyOnWriteArrayList<>();
        final List<String> batched = new CopyOnWriteArrayList<>();
        final List<String> transacted = new CopyOnWriteArrayList<>();
        volatile boolean isMended;

        /// With a second error handler bean, Spring Boot uses neither.
        @Bean
        static CommonErrorHandler ofAnotherFactory() {
            return new DefaultErrorHandler();
        }

        /// Would discard a record that awaits a retry, if that record were reported as a success.
        @Bean
        static RecordInterceptor<Object, Object> withoutRepetitions() {
            var done = ConcurrentHashMap.<String>newKeySet();
            return new RecordInterceptor<>() {
                @Override
                public ConsumerRecord<Object, Object> intercept(
                        ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
                    return done.contains(record.topic() + record.offset()) ? null : record;
                }

                @Override
                public void success(ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
                    done.add(record.topic() + record.offset());
                }
            };
        }

        /// Fails once for each batch listener, with an exception type that a failed commit also throws.
        @Bean
        static BatchInterceptor<Object, Object> failingOnce() {
            var toFail = new CopyOnWriteArrayList<>(List.of("batched", "transacted"));
            return (records, consumer) -> {
                if (toFail.remove(consumer.groupMetadata().groupId())) {
                    throw new SerializationException("not yet");
                }
                return records;
            };
        }

        @KafkaListener(id = "batched", topics = "batched", batch = "true", autoStartup = "false")
        void batched(List<byte[]> values) {
            values.forEach(value -> batched.add(new String(value, UTF_8)));
        }

        @KafkaListener(id = "transacted", topics = "transacted", batch = "true", autoStartup = "false")
        void transacted(List<byte[]> values) {
            values.forEach(value -> transacted.add(new String(value, UTF_8)));
        }

        @KafkaListener(id = "keyed", topics = "keyed", autoStartup = "false")
        void keyed(String value) {
            Assert.state(isMended || !value.equals("bad 1"), "no good");
            keyed.add(value);
        }

        @KafkaListener(id = "behind", topics = "behind", autoStartup = "false")
        void behind(String value) {
            behind.add(value);
        }
    }
}
