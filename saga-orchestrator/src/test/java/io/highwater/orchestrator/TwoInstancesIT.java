package io.highwater.orchestrator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.Topics;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.outbox.MessageTypes;
import io.highwater.testing.TestBroker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// Two instances on one broker and one database: they share the partitions, and when one goes the other does all of it.
/// The test is the relay and the participants.
@Tag("full")
class TwoInstancesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final TestClock clock = new TestClock();
    private final JsonMapper json = JsonMapper.shared();
    private final Set<UUID> answered = new HashSet<>();
    private final KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", TestBroker.bootstrapServers(), "linger.ms", 0),
            new ByteArraySerializer(),
            new ByteArraySerializer());

    @AfterEach
    void close() {
        producer.close();
    }

    @Test
    void bothCarryOrdersToTheirEndAndOneGoesOnAlone() {
        try (var second = SagaService.start(clock, TestBroker.bootstrapServers())) {
            try (var first = SagaService.start(clock, TestBroker.bootstrapServers())) {
                await().atMost(PATIENCE).untilAsserted(() -> {
                    // Until the partitions are shared, one of them may do all the work.
                    placeAndCarryOut(second, 10);
                    assertThat(completedBy(first)).isPositive();
                    assertThat(completedBy(second)).isPositive();
                });
            }
            placeAndCarryOut(second, 20);
        }
    }

    /// Returns when every one of them is completed.
    private void placeAndCarryOut(SagaService service, int count) {
        var orders = Stream.generate(UUID::randomUUID).limit(count).toList();
        orders.forEach(order -> send(
                Topics.ORDERS_EVENTS,
                "user-" + order,
                "",
                new OrderPlaced(order, "user-" + order, List.of(new OrderLine("book", 1, 1999)), 1999, NOW)));
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(50)).until(() -> {
            orders.forEach(order -> answerCommandsFor(service, order));
            return completed(service, orders) == count;
        });
    }

    private void answerCommandsFor(SagaService service, UUID order) {
        for (var command : service.sent(order)) {
            if (answered.add(command.id())) {
                answer(command, order);
            }
        }
    }

    private void answer(SagaService.Sent command, UUID order) {
        var saga = UUID.fromString(command.key());
        var user = "user-" + order;
        var answer = switch (command.type()) {
            case "ReserveStock.v1" -> new StockReserved(saga, order);
            case "AuthorizePayment.v1" -> new PaymentAuthorized(saga, order, 1999);
            case "CapturePayment.v1" -> new PaymentCaptured(saga, order, 1999);
            case "ConfirmOrder.v1" -> new OrderConfirmed(order, user, 1999, NOW);
            case "ShipOrder.v1" -> new OrderShipped(order, user, "HW1", NOW);
            default -> throw new AssertionError("nobody should ask for " + command);
        };
        var isEvent = command.topic().equals(Topics.ORDER_COMMANDS);
        send(
                isEvent ? Topics.ORDERS_EVENTS : Topics.SAGA_REPLIES,
                isEvent ? user : command.key(),
                command.id().toString(),
                answer);
    }

    private void send(String topic, String key, String cause, Object message) {
        var sent = new ProducerRecord<>(topic, key.getBytes(UTF_8), json.writeValueAsBytes(message));
        Map.of(
                        "ce_id", UUID.randomUUID().toString(),
                        "ce_type", MessageTypes.of(message.getClass()).orElseThrow(),
                        "ce_causationid", cause)
                .forEach((name, value) -> sent.headers().add(name, value.getBytes(UTF_8)));
        producer.send(sent);
    }

    private static int completed(SagaService service, List<UUID> orders) {
        return service.bean(JdbcClient.class)
                .sql("SELECT count(*) FROM saga_instance WHERE status = 'COMPLETED' AND business_key = ANY (:keys)")
                .param("keys", orders.stream().map(UUID::toString).toArray(String[]::new))
                .query(Integer.class)
                .single();
    }

    private static double completedBy(SagaService service) {
        return service.bean(MeterRegistry.class)
                .counter("saga.events", "type", "order", "what", "COMPLETED")
                .count();
    }
}
