package io.highwater.orchestrator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.saga.DueSagas;
import io.highwater.testing.TestBroker;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that deadlines depend on the group's offsets in a real broker, not on the records that one instance polled.
@Tag("full")
class DeadlinesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final TestClock clock = new TestClock();
    private final UUID order = UUID.randomUUID();

    @Test
    void aDeadlineWaitsVisiblyForAnUnreadReplyAndNotForItsMarker() throws Exception {
        try (var service = SagaService.start(clock, TestBroker.bootstrapServers())) {
            var listeners = service.bean(Subscriptions.class);
            await().atMost(TIMEOUT).until(() -> listeners.listeningSince().isPresent());
            listeners.stop();
            replyInATransaction(service.place(order));
            clock.advance(Duration.ofSeconds(30));

            service.bean(DueSagas.class).scanOnceHeard();
            assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1");
            assertThat(service.text("/actuator/health")).contains("the group saga-orchestrator");

            listeners.start();
            await().atMost(TIMEOUT).until(() -> service.sent(order).size() == 2);
            clock.advance(Duration.ofSeconds(10));
            await().atMost(TIMEOUT).untilAsserted(() -> {
                service.bean(DueSagas.class).scanOnceHeard();
                assertThat(service.sentTypes(order))
                        .containsExactly("ReserveStock.v1", "AuthorizePayment.v1", "AuthorizePayment.v1");
            });
        }
    }

    private void replyInATransaction(UUID saga) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", TestBroker.bootstrapServers(), "transactional.id", "relay");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var reply = new ProducerRecord<>(
                    "saga_replies", saga.toString(), "{\"sagaId\":\"%s\",\"orderId\":\"%s\"}".formatted(saga, order));
            reply.headers()
                    .add("ce_id", saga.toString().getBytes(UTF_8))
                    .add("ce_type", "StockReserved.v1".getBytes(UTF_8));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(reply).get();
            producer.commitTransaction();
        }
    }
}
