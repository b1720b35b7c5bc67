package io.highwater.orchestrator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.listeners.Delivery;
import io.highwater.outbox.MessageTypes;
import io.highwater.saga.DueSagas;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.context.WebApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the whole service on a real database with a test clock, by default without a broker. It simulates the relay and
/// the participants: commands are read from the outbox, and replies are passed directly to the listener.
final class SagaService implements AutoCloseable {
    private static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    /// The tests with a broker store their positions in the same database, and a record below those counts as reread.
    private static final int UNUSED_PARTITION = 999;

    private final HttpClient http = HttpClient.newHttpClient();
    private final ConfigurableApplicationContext context;
    private final Delivery delivery;

    /// A command's row in the outbox.
    record Sent(
            UUID id, String topic, String key, String type, String payload, String traceparent, String correlation) {}

    private SagaService(ConfigurableApplicationContext context) {
        this.context = context;
        this.delivery = new Delivery(context);
    }

    /// Starts the service without a broker. The test delivers the messages.
    static SagaService start(TestClock clock) {
        return start(clock, "localhost:1");
    }

    static SagaService start(TestClock clock, String bootstrapServers) {
        return start(clock, bootstrapServers, "sagas");
    }

    static SagaService start(TestClock clock, String bootstrapServers, String database) {
        var context = new SpringApplicationBuilder(SagaOrchestratorApplication.class)
                .initializers(it -> ((GenericApplicationContext) it).registerBean(Clock.class, () -> clock))
                .run(
                        "--server.port=0",
                        "--spring.datasource.url=" + TestDatabase.jdbcUrl(database),
                        "--highwater.bootstrap-servers=" + bootstrapServers,
                        "--highwater.saga.scan-interval=1h",
                        "--highwater.saga.order.deadline=10m",
                        "--highwater.saga.order.undecided.first=10s",
                        "--highwater.saga.order.undecided.attempts=2",
                        "--highwater.saga.order.must-succeed.first=10s",
                        "--highwater.saga.order.must-succeed.attempts=3");
        // The first periodic scan would lock rows that the test's scan then skips.
        context.getBean("highwaterSagaDeadlines", Lifecycle.class).stop();
        return new SagaService(context);
    }

    @Override
    public void close() {
        context.close();
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    WebApplicationContext web() {
        return (WebApplicationContext) context;
    }

    /// Processes the sagas that are due at the clock's time.
    void scan() {
        bean(DueSagas.class).scan();
    }

    UUID place(UUID order) {
        var placed = new OrderPlaced(
                order,
                "alice",
                List.of(new OrderLine("book", 1, 1999)),
                1999,
                bean(Clock.class).instant());
        receive("orders_events", placed, UUID.randomUUID().toString(), "");
        return sagaOf(order);
    }

    UUID sagaOf(UUID order) {
        return sagaOf("order", order);
    }

    UUID sagaOf(String type, UUID order) {
        return bean(JdbcClient.class)
                .sql("SELECT saga_id FROM saga_instance WHERE type = :type AND business_key = :key")
                .param("type", type)
                .param("key", order.toString())
                .query(UUID.class)
                .single();
    }

    /// Replies to the order's last command.
    String reply(UUID order, Object message) {
        var id = UUID.randomUUID().toString();
        receive("saga_replies", message, id, sent(order).getLast().id().toString());
        return id;
    }

    String announce(UUID order, Object message) {
        var id = UUID.randomUUID().toString();
        receive("orders_events", message, id, sent(order).getLast().id().toString());
        return id;
    }

    /// Delivers a message as the listener's container does.
    void receive(String topic, Object message, String id, String causation) {
        delivery.deliver(List.of(record(topic, message, id, causation)));
    }

    /// Delivers messages as one poll.
    void receiveTogether(String topic, Object... messages) {
        delivery.deliver(Stream.of(messages)
                .map(message -> record(topic, message, UUID.randomUUID().toString(), ""))
                .toList());
    }

    /// Returns the reply to the order's last command, without delivering it.
    ConsumerRecord<byte[], byte[]> replyOf(UUID order, Object message) {
        var command = sent(order).getLast();
        return record(
                "saga_replies",
                command.key(),
                message,
                UUID.randomUUID().toString(),
                command.id().toString());
    }

    Delivery delivery() {
        return delivery;
    }

    private ConsumerRecord<byte[], byte[]> record(String topic, Object message, String id, String causation) {
        return record(topic, "key", message, id, causation);
    }

    private ConsumerRecord<byte[], byte[]> record(
            String topic, String key, Object message, String id, String causation) {
        var value = bean(JsonMapper.class).writeValueAsString(message).getBytes(UTF_8);
        var delivered = new ConsumerRecord<>(topic, UNUSED_PARTITION, 0, key.getBytes(UTF_8), value);
        var type = MessageTypes.of(message.getClass()).orElseThrow();
        Map.of("ce_id", id, "ce_type", type, "ce_causationid", causation, "traceparent", TRACE)
                .forEach((name, header) -> delivered.headers().add(name, header.getBytes(UTF_8)));
        return delivered;
    }

    /// Returns the order's commands in the outbox, oldest first.
    List<Sent> sent(UUID order) {
        return bean(JdbcClient.class)
                .sql("""
                    SELECT id, topic, message_key, type, payload, traceparent, correlation_id
                    FROM outbox_event WHERE subject = :order ORDER BY created_at\
                    """)
                .param("order", order.toString())
                .query((row, _) -> new Sent(
                        row.getObject(1, UUID.class),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5),
                        row.getString(6),
                        row.getString(7)))
                .list();
    }

    List<String> sentTypes(UUID order) {
        return sent(order).stream().map(Sent::type).toList();
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return json(exchange(HttpRequest.newBuilder(uri(path)).build()));
    }

    String text(String path) throws IOException, InterruptedException {
        return exchange(HttpRequest.newBuilder(uri(path)).build()).body();
    }

    HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return exchange(HttpRequest.newBuilder(uri(path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body))
                .build());
    }

    JsonNode json(HttpResponse<String> response) {
        return bean(JsonMapper.class).readTree(response.body());
    }

    String state(UUID saga) throws IOException, InterruptedException {
        return get("/sagas/" + saga).get("state").asString();
    }

    private URI uri(String path) {
        return URI.create(
                "http://localhost:%s%s".formatted(context.getEnvironment().getProperty("local.server.port"), path));
    }

    private HttpResponse<String> exchange(HttpRequest request) throws IOException, InterruptedException {
        return http.send(request, BodyHandlers.ofString());
    }
}
