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
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest(classes = TestApplication.class, properties = "highwater.topics.partitions=1")
@Import(ParticipantIT.Hotel.class)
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
