package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Tag("full")
@SpringBootTest(
        classes = TestApplication.class,
        properties = {
            "highwater.topics.partitions=1",
            "highwater.listener.overrides.cards.attempts=1",
            "highwater.listener.overrides.cards.concurrent-keys=2",
            "highwater.listener.overrides.cards.not-retryable-exceptions=org.springframework.dao.DataAccessException",
            "highwater.listener.handler-timeout=5s",
            "highwater.outbox.saga-steps.call-lease=1s"
        })
@Import({ParticipantIT.Hotel.class, ParticipantIT.Cards.class})
@DirtiesContext
class ParticipantIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final UUID saga = UUID.randomUUID();

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private Hotel hotel;

    @Autowired
    private Cards cards;

    @AfterEach
    void forgetTheSteps() {
        jdbc.sql("DELETE FROM saga_step").update();
    }

    @Test
    void aRepeatedCommandGetsItsReplyAgainWithoutItsHandler() {
        var command = UUID.randomUUID().toString();

        send("rooms", "BookRoom.v1", command, "");
        send("rooms", "BookRoom.v1", command, "");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(jdbc.sql(
                                        "SELECT concat_ws(' ', id, payload, type, causation_id) FROM outbox_event WHERE message_key = ?")
                                .param(saga.toString())
                                .query(String.class)
                                .list())
                        .hasSize(2)
                        .satisfies(replies -> assertThat(replies.getLast()).isEqualTo(replies.getFirst()))
                        .allMatch(reply -> reply.endsWith("RoomBooked.v1 " + command)));
        assertThat(hotel.booked).containsOnlyOnce(command);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rooms", "suites"})
    void aCommandThatIsWithdrawnWhileItsListenerIsDownNeverRuns(
            String topic, @Autowired KafkaListenerEndpointRegistry containers) {
        var withdrawn = UUID.randomUUID().toString();
        var next = UUID.randomUUID().toString();
        var container = containers.getListenerContainer(topic);
        await().atMost(TIMEOUT).until(container::isRunning);
        container.stop();
        send(topic, "BookRoom.v1", withdrawn, "");
        send(topic, "io.highwater.CommandWithdrawn.v1", UUID.randomUUID().toString(), withdrawn);
        send(topic, "BookRoom.v1", withdrawn, ""); // As after a redrive.
        send(topic, "BookRoom.v1", next, "");

        container.start();

        await().atMost(TIMEOUT).until(() -> hotel.booked.contains(next));
        assertThat(hotel.booked).doesNotContain(withdrawn);
    }

    @ParameterizedTest
    @CsvSource({
        "Throws, Unknown",
        "ThrowsAfterwards, Unknown",
        "Hangs, Unknown",
        "AnswersTooLate, Unknown",
        "FailsInSql, Unknown",
        "FailsInSqlAfterwards, Unknown",
        "Deadlocks, NeverTried"
    })
    void theCompensationLearnsWhetherARolledBackActionMayHaveHadAnEffect(String behaviour, String outcome) {
        send("cards", "Charge.v1", UUID.randomUUID().toString(), behaviour);
        send("cards", "Refund.v1", UUID.randomUUID().toString(), "");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cards.outcomeOf(saga)).startsWith(outcome));
        cards.release();
    }

    @Test
    void aCallKeepsItsLeaseAndItsCompensationWaitsForIt() {
        var command = UUID.randomUUID().toString();
        send("cards", "ChargeByCall.v1", command, "");
        var firstEnd = await().atMost(TIMEOUT)
                .until(this::leaseEnd, Optional::isPresent)
                .orElseThrow();
        send("refunds", "Refund.v1", UUID.randomUUID().toString(), "");

        await().atMost(TIMEOUT).until(() -> leaseEnd().orElseThrow().isAfter(firstEnd.plusSeconds(1)));
        assertThat(cards.outcomeOf(saga)).isEmpty();
        cards.release();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cards.outcomeOf(saga)).startsWith("Done"));
        assertThat(jdbc.sql("""
            SELECT count(*) FROM inbox_message inbox, outbox_event reply
            WHERE inbox.message_id = :id AND reply.causation_id = :id AND inbox.xmin = reply.xmin\
            """).param("id", command).query(Integer.class).single())
                .isOne();
    }

    @Test
    void aCallWhoseHandlerIsGivenUpNoLongerHoldsUpItsCompensation() {
        send("cards", "ChargeByCall.v1", UUID.randomUUID().toString(), "");
        send("cards", "Refund.v1", UUID.randomUUID().toString(), "");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cards.outcomeOf(saga)).startsWith("Unknown"));
        cards.release();
    }

    private Optional<OffsetDateTime> leaseEnd() {
        return jdbc.sql("SELECT running_until FROM saga_step WHERE saga_id = ? AND running_until IS NOT NULL")
                .param(saga)
                .query(OffsetDateTime.class)
                .optional();
    }

    private void send(String topic, String type, String id, String subject) {
        var record = new ProducerRecord<>(topic, saga.toString().getBytes(UTF_8), "{}".getBytes(UTF_8));
        record.headers()
                .add("ce_id", id.getBytes(UTF_8))
                .add("ce_type", type.getBytes(UTF_8))
                .add("ce_subject", subject.getBytes(UTF_8));
        kafka.send(record).join();
    }

    @MessageType("BookRoom.v1")
    record BookRoom() {}

    @MessageType("RoomBooked.v1")
    record RoomBooked(int number) {}

    @MessageType("Charge.v1")
    record Charge() {}

    @MessageType("ChargeByCall.v1")
    record ChargeByCall() {}

    @MessageType("Refund.v1")
    record Refund() {}

    @TestComponent
    @KafkaListener(
            id = "cards",
            topics = {"cards", "refunds"})
    static class Cards {
        private final Map<UUID, String> outcomes = new ConcurrentHashMap<>();
        private final Semaphore provider = new Semaphore(0);
        private final SagaSteps steps;
        private final JdbcClient jdbc;

        Cards(SagaSteps steps, JdbcClient jdbc) {
            this.steps = steps;
            this.jdbc = jdbc;
        }

        @KafkaHandler
        void on(Charge command, Envelope envelope) {
            steps.executeOnce(UUID.fromString(envelope.key()), "charge", RoomBooked.class, () -> {
                switch (envelope.subject()) {
                    case "Throws" -> throw new IllegalStateException("the answer is lost");
                    case "Hangs" -> provider.acquireUninterruptibly();
                    case "AnswersTooLate" -> {
                        while (!Thread.interrupted()) {
                            LockSupport.park();
                        }
                        jdbc.sql("SELECT 1").query().singleValue();
                    }
                    case "FailsInSql" -> jdbc.sql("SELECT 1 / 0").query().singleValue();
                    case "Deadlocks" ->
                        jdbc.sql("DO $$ BEGIN RAISE deadlock_detected; END $$").update();
                    default -> {}
                }
                return new RoomBooked(1);
            });
            if (envelope.subject().equals("FailsInSqlAfterwards")) {
                jdbc.sql("SELECT 1 / 0").query().singleValue();
            }
            throw new IllegalStateException("the handler fails after its step");
        }

        @KafkaHandler
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        void on(ChargeByCall command, Envelope envelope) {
            steps.call("saga_replies", UUID.fromString(envelope.key()), "charge", RoomBooked.class, _ -> {
                provider.acquireUninterruptibly();
                return new RoomBooked(1);
            });
        }

        @KafkaHandler
        void on(Refund command, Envelope envelope) {
            var sagaId = UUID.fromString(envelope.key());
            steps.compensate("saga_replies", sagaId, "charge", RoomBooked.class, outcome -> {
                outcomes.put(sagaId, outcome.toString());
                return new RoomBooked(0);
            });
        }

        String outcomeOf(UUID sagaId) {
            return outcomes.getOrDefault(sagaId, "");
        }

        /// Lets the calls that are waiting return.
        void release() {
            provider.release(provider.getQueueLength());
        }
    }

    @TestComponent
    static class Hotel {
        final List<String> booked = new CopyOnWriteArrayList<>();
        private final SagaSteps steps;

        Hotel(SagaSteps steps) {
            this.steps = steps;
        }

        @KafkaListener(id = "rooms", topics = "rooms")
        void room(BookRoom command, Envelope envelope) {
            book(envelope);
        }

        @EveryDelivery
        @KafkaListener(id = "suites", topics = "suites")
        void suite(BookRoom command, Envelope envelope) {
            book(envelope);
        }

        private void book(Envelope command) {
            steps.executeOnce(UUID.fromString(command.key()), "book", RoomBooked.class, () -> {
                booked.add(command.id());
                return new RoomBooked(7);
            });
        }
    }
}
