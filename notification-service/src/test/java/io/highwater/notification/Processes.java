package io.highwater.notification;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.highwater.contracts.Topics;
import io.highwater.contracts.notifications.DeliveryFailed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.ReviewRequested;
import io.highwater.notification.channel.fake.SentMessageStore;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.DeliveryViewRepository;
import io.highwater.notification.delivery.messaging.DeadLetterListener;
import io.highwater.notification.delivery.messaging.OrderEventListener;
import io.highwater.notification.delivery.messaging.ReviewRequestListener;
import io.highwater.notification.preferences.PreferenceCache;
import io.highwater.notification.preferences.PreferenceService;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.erasure.ErasureReport;
import io.highwater.testing.Redis;
import io.highwater.testing.TestDatabase;
import io.highwater.testing.TestServer;
import io.highwater.testing.ports.ReservedPorts;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs both processes of the service in one JVM, without a broker. Events are passed to the worker directly, and
/// [#relay] passes dead letters from the outbox to the dead letter worker, which runs without Redis.
final class Processes implements AutoCloseable {
    static {
        // In seconds. The service closes idle connections after five, which would fail a request sent just then.
        System.setProperty("jdk.httpclient.keepalive.timeout", "3");
    }

    static final Processes RUNNING = new Processes();

    final Set<String> erasedKeys = ConcurrentHashMap.newKeySet();

    private final Optional<TestServer> redis;
    private final int closedPort = ReservedPorts.take();
    private final ConfigurableApplicationContext worker;
    private final ConfigurableApplicationContext deadLetterWorker;
    private final JsonMapper json;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Set<UUID> relayed = new HashSet<>();

    private Processes() {
        TestDatabase.useForServices();
        redis = Redis.startIfPossible();
        worker = start("worker", redis.map(TestServer::port).orElse(closedPort));
        deadLetterWorker = start("dead-letter-worker", closedPort);
        json = worker.getBean(JsonMapper.class);
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    private ConfigurableApplicationContext start(String mode, int redisPort) {
        // Without a broker, the libraries' erasure would wait five seconds for it.
        Erasure erasure = keys -> {
            erasedKeys.addAll(keys);
            return new ErasureReport(Map.of(), List.of(), true);
        };
        ApplicationContextInitializer<GenericApplicationContext> withoutBroker =
                context -> context.registerBean(Erasure.class, () -> erasure, bean -> bean.setPrimary(true));
        return new SpringApplicationBuilder(NotificationServiceApplication.class)
                .initializers(withoutBroker)
                .run(
                        "--highwater.notification.mode=" + mode,
                        "--highwater.bootstrap-servers=localhost:" + closedPort,
                        "--highwater.redis.host=" + redis.map(TestServer::host).orElse("localhost"),
                        "--highwater.redis.port=" + redisPort,
                        "--highwater.reviews.enabled=true",
                        "--highwater.notification.delivery.backoff-base=50ms",
                        "--highwater.notification.delivery.backoff-max=200ms",
                        // The worker polls slowly, so that few polls distort the counted round trips.
                        "--highwater.notification.delivery.poll=" + (mode.equals("worker") ? "500ms" : "50ms"),
                        "--highwater.notification.delivery.lost-scan=100ms",
                        "--highwater.notification.guard.time-limit=4s",
                        "--highwater.notification.guard.minimum-calls=1000",
                        "--highwater.notification.preference-cache.open-for=200ms",
                        // A busy machine slows Redis down, which must not open the circuit.
                        "--highwater.notification.preference-cache.slow=5s",
                        "--spring.data.redis.timeout=5s",
                        "--spring.data.redis.connect-timeout=5s",
                        "--spring.application.admin.enabled=false",
                        "--server.port=0");
    }

    /// Passes an event to the worker as its listener would. A repeated `eventId` makes it a duplicate.
    void hear(OrderEvent event, String eventId) {
        hear(event, eventId, "");
    }

    void hear(OrderEvent event, String eventId, String traceparent) {
        var type = MessageTypes.of(event.getClass()).orElseThrow();
        var envelope = new Envelope(
                eventId,
                type,
                "/order-service",
                event.orderId().toString(),
                Instant.now(),
                event.orderId().toString(),
                "",
                traceparent,
                event.userId(),
                json.writeValueAsBytes(event),
                Topics.ORDERS_EVENTS,
                0,
                0);
        inTransaction(() -> worker.getBean(OrderEventListener.class).handle(event, envelope));
    }

    void hear(ReviewRequested request, String eventId) {
        var order = request.orderId().toString();
        var envelope = new Envelope(
                eventId,
                "ReviewRequested.v1",
                "/order-service",
                order,
                Instant.now(),
                order,
                "",
                "",
                request.userId(),
                json.writeValueAsBytes(request),
                Topics.REVIEW_REQUESTS,
                0,
                0);
        worker.getBean(ReviewRequestListener.class).handle(request, envelope);
    }

    /// Flushes and clears the persistence context, so that JPA and the test's SQL see each other's changes.
    void flush() {
        worker.getBean(EntityManager.class).flush();
        worker.getBean(EntityManager.class).clear();
    }

    /// Runs `work` in one transaction of the worker, or in the surrounding one.
    void inTransaction(Runnable work) {
        worker.getBean(TransactionTemplate.class).executeWithoutResult(_ -> work.run());
    }

    void hear(OrderEvent event) {
        hear(event, UUID.randomUUID().toString());
    }

    /// Passes the new dead letters from the outbox to the dead letter worker.
    void relay() {
        jdbc().sql("SELECT id, payload FROM outbox_event WHERE topic = :topic ORDER BY created_at")
                .param("topic", Topics.NOTIFICATIONS_DLQ)
                .query((row, _) -> {
                    if (relayed.add(row.getObject("id", UUID.class))) {
                        deadLetterWorker
                                .getBean(DeadLetterListener.class)
                                .handle(json.readValue(row.getString("payload"), DeliveryFailed.class));
                    }
                    return true;
                })
                .list();
    }

    List<JsonNode> parked(UUID orderId) {
        return jdbc()
                .sql("SELECT payload FROM outbox_event WHERE topic = :topic AND correlation_id = :order")
                .param("topic", Topics.NOTIFICATIONS_PARKED)
                .param("order", orderId.toString())
                .query(String.class)
                .list()
                .stream()
                .map(json::readTree)
                .toList();
    }

    <T> T ofWorker(Class<T> type) {
        return worker.getBean(type);
    }

    /// Returns a service without Redis, so that changes through it leave the cache stale.
    PreferenceService preferencesOfOtherInstance() {
        return deadLetterWorker.getBean(PreferenceService.class);
    }

    DeliveryRepository deliveries() {
        return worker.getBean(DeliveryRepository.class);
    }

    DeliveryViewRepository views() {
        return worker.getBean(DeliveryViewRepository.class);
    }

    MeterRegistry meters() {
        return worker.getBean(MeterRegistry.class);
    }

    SentMessageStore sentMessages() {
        return worker.getBean(SentMessageStore.class);
    }

    /// Skips the test on a machine without Redis.
    void assumeRedis() {
        assumeTrue(redis.isPresent(), Redis.UNAVAILABLE);
    }

    PreferenceCache cache() {
        assumeRedis();
        return worker.getBean(PreferenceCache.class);
    }

    <T> T bean(Class<T> type) {
        return worker.getBean(type);
    }

    JdbcClient jdbc() {
        return worker.getBean(JdbcClient.class);
    }

    void killRedis() {
        assumeRedis();
        redis.orElseThrow().stop();
    }

    void reviveRedis() {
        redis.orElseThrow().startAgain();
    }

    List<JsonNode> deliveries(UUID orderId) {
        return items("/notifications?orderId=" + orderId);
    }

    List<JsonNode> items(String path) {
        var items = new ArrayList<JsonNode>();
        get(path).get("items").forEach(items::add);
        return items;
    }

    JsonNode get(String path) {
        var response = send(HttpRequest.newBuilder(uri(path)).GET());
        if (response.statusCode() != 200) {
            throw new AssertionError(path + " answered " + response.statusCode() + ": " + response.body());
        }
        return json.readTree(response.body());
    }

    HttpResponse<String> ask(String path) {
        return send(HttpRequest.newBuilder(uri(path)).GET());
    }

    /// @param headers alternating header names and values
    HttpResponse<String> put(String path, String body, String... headers) {
        return send(HttpRequest.newBuilder(uri(path))
                .headers(Stream.concat(Stream.of("Content-Type", "application/json"), Stream.of(headers))
                        .toArray(String[]::new))
                .PUT(BodyPublishers.ofString(body, StandardCharsets.UTF_8)));
    }

    HttpResponse<String> post(String path, String body) {
        return send(HttpRequest.newBuilder(uri(path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body, StandardCharsets.UTF_8)));
    }

    JsonNode parse(String text) {
        return json.readTree(text);
    }

    HttpResponse<String> delete(String path) {
        return send(HttpRequest.newBuilder(uri(path)).DELETE());
    }

    String scrape() {
        return send(HttpRequest.newBuilder(uri("/actuator/prometheus")).GET()).body();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private URI uri(String path) {
        return URI.create("http://localhost:" + worker.getEnvironment().getProperty("local.server.port") + path);
    }

    @Override
    public void close() {
        worker.close();
        deadLetterWorker.close();
        redis.ifPresent(TestServer::close);
    }
}
