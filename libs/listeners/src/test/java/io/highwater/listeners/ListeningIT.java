package io.highwater.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.tracing.Tracer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.test.annotation.DirtiesContext;

/// Tests the path from a record to its handler and the outbox, with a real broker.
@SpringBootTest(classes = TestApplication.class)
@Import(ListeningIT.Handlers.class)
@DirtiesContext // At JVM exit, the listeners' last commit would wait for a broker that has stopped.
class ListeningIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    private static final String TOPIC = "listening-" + UUID.randomUUID();
    private static final String METHODS = "methods";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private KafkaClients clients;

    @Autowired
    private Inbox inbox;

    @Autowired
    private CleanupJob cleanup;

    @Autowired
    private Handlers handlers;

    @Autowired
    private Subscriptions subscriptions;

    @Autowired
    private ListenersHealthIndicator health;

    @Autowired
    private JdbcClient jdbc;

    private final String id = UUID.randomUUID().toString();

    @BeforeEach
    void forget() {
        handlers.forget();
    }

    @Test
    void aMessageIsHandledOnceHoweverOftenItIsDelivered() {
        send(id, "Note.v1", "{\"text\": \"hello\"}");
        send(id, "Note.v1", "{\"text\": \"hello\"}");
        sendLast();

        awaitHandled("hello", "last");
    }

    @Test
    void eachConsumerHasItsOwnInbox() {
        assertThat(inbox.accept("one", List.of(id))).containsExactly(id);

        assertThat(inbox.accept("one", List.of(id))).isEmpty();
        assertThat(inbox.accept("two", List.of(id))).containsExactly(id);
    }

    @Test
    void theCleanupForgetsOldMessages() {
        jdbc.sql("""
            INSERT INTO inbox_message (consumer, message_id, received_at)
            VALUES (:id, 'old', now() - interval '15 days'), (:id, 'new', now() - interval '13 days')\
            """).param("id", id).update();

        cleanup.run();

        assertThat(inbox.accept(id, List.of("old", "new"))).containsExactly("old");
    }

    @Test
    void whatIsAppendedWhileHandlingBelongsToTheMessage() {
        var trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        send(
                id,
                "Note.v1",
                "{\"text\": \"hello\"}",
                Map.of("ce_correlationid", "order-1", "traceparent", "00-" + trace + "-00f067aa0ba902b7-01"));

        awaitHandled("hello");
        // The handler has returned, but its transaction may still be open.
        var row = await().atMost(TIMEOUT)
                .until(
                        () -> jdbc.sql("SELECT * FROM outbox_event WHERE causation_id = :id")
                                .param("id", id)
                                .query()
                                .listOfRows(),
                        rows -> rows.size() == 1)
                .getFirst();
        assertThat(row).containsEntry("correlation_id", "order-1");
        assertThat((String) row.get("traceparent")).contains(trace);
        assertThat(handlers.traces).containsExactly(trace);
        assertThat(handlers.orders).containsExactly("order-1");
    }

    @Test
    void aStructuredEventContinuesTheTraceInItsValue() {
        var trace = "5bf92f3577b34da6a3ce929d0e0e4736";
        var event = """
            {"specversion": "1.0", "id": "%s", "source": "/desk", "type": "Note.v1", "data": {"text": "hello"},
             "traceparent": "00-%s-00f067aa0ba902b7-01"}\
            """.formatted(id, trace);

        send(id, "Note.v1", event, Map.of("content-type", "application/cloudevents+json"));

        awaitHandled("hello");
        assertThat(handlers.traces).containsExactly(trace);
    }

    @Test
    void whatCannotBeDecodedGoesToTheDeadLettersAndTheNextIsHandled() {
        send(id, "Note.v1", "{\"text\": ", Map.of("x-extra", "kept"));
        sendLast();

        awaitHandled("last");
        var dead = deadLetter(id);
        assertThat(new String(dead.value(), UTF_8)).isEqualTo("{\"text\": ");
        assertThat(header(dead, "ce_type")).isEqualTo("Note.v1");
        assertThat(header(dead, "x-extra")).isEqualTo("kept");
        assertThat(header(dead, "kafka_dlt-original-topic")).isEqualTo(TOPIC);
        assertThat(header(dead, "kafka_dlt-exception-cause-fqcn")).contains("UndecodableMessageException");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anUnknownMajorVersionGoesToTheDeadLetters(CapturedOutput log) {
        send(id, "Note.v2", "{\"words\": []}");
        sendLast();

        awaitHandled("last");
        assertThat(header(deadLetter(id), "kafka_dlt-exception-message")).contains("Note.v2");
        assertThat(log)
                .containsPattern("moved a message to %1$s-dlt: %1$s-\\d+@\\d+ failed with .*Note.v2".formatted(TOPIC));
    }

    @Test
    void typesOfOthersAreSkipped() {
        send(id, "Unrelated.v1", "whatever");
        sendLast();

        awaitHandled("last");
        assertThat(deadLetters()).noneMatch(dead -> header(dead, "ce_id").equals(id));
    }

    @Test
    void aDefectIsTriedAFewTimesAndLeavesNothingBehind() {
        send(id, "Note.v1", "{\"text\": \"defect\"}");
        sendLast();

        awaitHandled("defect", "defect", "defect", "defect", "last");
        assertThat(header(deadLetter(id), "kafka_dlt-exception-message")).contains("no good");
        assertThat(jdbc.sql("SELECT count(*) FROM outbox_event WHERE causation_id = :id")
                        .param("id", id)
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @Test
    void anOutageIsWaitedOutInOrder(@Autowired DataSource database) throws SQLException {
        try (var _ = DatabaseOutage.readOnly(database)) {
            send(id, "Note.v1", "{\"text\": \"hello\"}");
            sendLast();

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(health.health().toString())
                            .contains("WAITING", "jdbc:postgresql:", "read-only"));
        }

        awaitHandled("hello", "last");
    }

    /// An `Error` ends the consumer's thread. The monitor restarts the listener, and the message is redelivered.
    @Test
    void aListenerThatDiedIsNamedAndStartedAgain() {
        // Fail until DOWN is observed, because the monitor may restart the listener between two health checks.
        handlers.errors.set(Integer.MAX_VALUE);

        send(id, "Note.v1", "{\"text\": \"hello\"}");

        var down = await().atMost(TIMEOUT)
                .until(health::health, seen -> seen.getStatus().equals(Status.DOWN));
        handlers.errors.set(0);
        assertThat(down.getDetails().get("stopped")).asString().contains("listening-");
        awaitHandled("hello");
        await().atMost(TIMEOUT).until(() -> health.health().getStatus().equals(Status.UP));
        await().atMost(TIMEOUT).until(() -> subscriptions.listeningSince().isPresent());
    }

    @Test
    void methodsOfAListenerTakeTheirMessages() {
        send(METHODS, id, "Note.v1", "{\"text\": \"hello\"}");
        send(METHODS, id, "Note.v1", "{\"text\": \"hello\"}");
        send(METHODS, id + "-2", "Question.v1", "{\"text\": \"who?\"}");
        send(METHODS, id + "-2", "Question.v1", "{\"text\": \"who?\"}");
        send(METHODS, id + "-3", "Unrelated.v1", "whatever");
        send(METHODS, id + "-4", "No.v1", "{}");
        send(METHODS, id + "-5", "Yes.v1", "{}");

        awaitHandled("hello", "who?", "who?", "No from " + id + "-4", "Yes from " + id + "-5");
    }

    @Test
    void aHeaderThatSpringCannotReadDoesNotFailItsBatch() {
        send(METHODS, id, "Note.v1", "{\"text\": \"hello\"}", Map.of("kafka_deliveryAttempt", "1"));

        awaitHandled("hello");
    }

    @Test
    void theSameIdFromAnotherSourceIsAnotherMessage() {
        for (var source : List.of("north", "south", "north", "south")) {
            send(id, "Note.v1", "{\"text\": \"%s\"}".formatted(source), Map.of("ce_source", source));
        }
        sendLast();

        awaitHandled("north", "south", "last");
    }

    @Test
    void aMethodGetsTheHeadersOfItsRecord() {
        send(METHODS, id, "Greeting.v1", "{}", Map.of("tenant", "north", "contentType", "?", "replyChannel", "?"));
        send(METHODS, id + "-2", "Greeting.v1", "{}");

        awaitHandled("key north methods methods", "key null methods methods");
    }

    private void awaitHandled(String... texts) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(handlers.handled).containsExactly(texts));
    }

    private void sendLast() {
        send(UUID.randomUUID().toString(), "Note.v1", "{\"text\": \"last\"}");
    }

    private void send(String id, String type, String payload) {
        send(TOPIC, id, type, payload);
    }

    private void send(String topic, String id, String type, String payload) {
        send(topic, id, type, payload, Map.of());
    }

    private void send(String id, String type, String payload, Map<String, String> headers) {
        send(TOPIC, id, type, payload, headers);
    }

    private void send(String topic, String id, String type, String payload, Map<String, String> headers) {
        var message = new ProducerRecord<>(topic, "key".getBytes(UTF_8), payload.getBytes(UTF_8));
        message.headers().add("ce_id", id.getBytes(UTF_8)).add("ce_type", type.getBytes(UTF_8));
        headers.forEach((name, value) -> message.headers().add(name, value.getBytes(UTF_8)));
        kafka.send(message).join();
    }

    private ConsumerRecord<byte[], byte[]> deadLetter(String id) {
        var found = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        await().atMost(TIMEOUT).until(() -> {
            deadLetters().stream()
                    .filter(dead -> header(dead, "ce_id").equals(id))
                    .forEach(found::add);
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    private List<ConsumerRecord<byte[], byte[]>> deadLetters() {
        var partition = new TopicPartition(TOPIC + "-dlt", 0);
        try (var consumer = clients.consumers().createConsumer("reader", "")) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            var end = consumer.endOffsets(List.of(partition)).get(partition);
            var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            }
            return records;
        }
    }

    private static String header(ConsumerRecord<byte[], byte[]> message, String name) {
        return new String(message.headers().lastHeader(name).value(), UTF_8);
    }

    @MessageType("Note.v1")
    record Note(String text) {}

    @MessageType("Question.v1")
    record Question(String text) {}

    @MessageType("Greeting.v1")
    record Greeting() {}

    sealed interface Answer {}

    @MessageType("Yes.v1")
    record Yes() implements Answer {}

    @MessageType("No.v1")
    record No() implements Answer {}

    @KafkaListener(groupId = "methods", topics = METHODS)
    static class Methods {
        private final Handlers handlers;

        Methods(Handlers handlers) {
            this.handlers = handlers;
        }

        @KafkaHandler
        void on(Note note) {
            handlers.handled.add(note.text());
        }

        @KafkaHandler
        @EveryDelivery
        void on(Question question) {
            handlers.handled.add(question.text());
        }

        @KafkaHandler
        void on(
                Greeting greeting,
                @Header(KafkaHeaders.RECEIVED_KEY) byte[] key,
                @Header(required = false) String tenant,
                @Headers Map<String, Object> all) {
            handlers.handled.add("%s %s %s %s"
                    .formatted(
                            new String(key, UTF_8),
                            tenant,
                            all.get(KafkaHeaders.RECEIVED_TOPIC),
                            all.get(KafkaHeaders.GROUP_ID)));
        }

        @KafkaHandler
        void on(Answer answer, Envelope envelope) {
            handlers.handled.add(answer.getClass().getSimpleName() + " from " + envelope.id());
        }
    }

    @TestConfiguration
    static class Handlers {
        final List<String> handled = new CopyOnWriteArrayList<>();
        final List<String> traces = new CopyOnWriteArrayList<>();
        final List<String> orders = new CopyOnWriteArrayList<>();
        final AtomicInteger errors = new AtomicInteger();

        void forget() {
            handled.clear();
            traces.clear();
            orders.clear();
            errors.set(0);
        }

        @Bean
        Methods methods() {
            return new Methods(this);
        }

        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }

        @Bean
        Receiver notes(Outbox outbox, Tracer tracer) {
            return new NoteReceiver(
                    "listening-" + UUID.randomUUID(), TOPIC, Note.class, note -> take((Note) note, outbox, tracer));
        }

        private void take(Note note, Outbox outbox, Tracer tracer) {
            outbox.append("somewhere", "key", note);
            if (errors.getAndDecrement() > 0) {
                throw new NoClassDefFoundError("half deployed");
            }
            handled.add(note.text());
            traces.add(tracer.currentSpan().context().traceId());
            orders.add(MDC.get("correlationId"));
            if (note.text().equals("defect")) {
                throw new IllegalStateException("no good");
            }
        }
    }
}
