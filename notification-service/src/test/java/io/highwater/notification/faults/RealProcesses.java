package io.highwater.notification.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.notification.NotificationServiceApplication;
import io.highwater.outbox.MessageTypes;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// Worker and dead letter worker with real providers' SDKs, a broker between them, and a thread in the relay's place.
/// Their database is another one than that of the other tests, whose workers would take their deliveries.
final class RealProcesses implements AutoCloseable {
    /// Where Twilio believes the worker to be.
    static final String REPORTS = "https://shop.example/providers/sms/reports";

    private static final long RELAY_PAUSE_MS = 50;

    private final JsonMapper json = JsonMapper.builder().build();
    private final KafkaProducer<String, String> producer;
    private final ConfigurableApplicationContext worker;
    private final ConfigurableApplicationContext deadLetterWorker;
    private final Thread relay;
    private volatile boolean running = true;

    RealProcesses(LocalProviders providers, Path folder) {
        TestDatabase.useForServices();
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", TestBroker.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
        var account = serviceAccount(providers, folder);
        worker = start("worker", providers, account);
        deadLetterWorker = start("dead-letter-worker", providers, account);
        relay = Thread.ofVirtual().start(this::relay);
    }

    private static ConfigurableApplicationContext start(String mode, LocalProviders providers, Path account) {
        return new SpringApplicationBuilder(NotificationServiceApplication.class)
                .run(
                        "--highwater.notification.mode=" + mode,
                        "--highwater.database=payments",
                        "--highwater.bootstrap-servers=" + TestBroker.bootstrapServers(),
                        "--highwater.redis.port=1",
                        "--highwater.notification.channels.twilio.base-url=" + providers.uri(),
                        "--highwater.notification.channels.twilio.account-sid=AC1",
                        "--highwater.notification.channels.twilio.auth-token=secret",
                        "--highwater.notification.channels.twilio.from=+15550000001",
                        "--highwater.notification.channels.twilio.status-callback=" + REPORTS,
                        "--highwater.notification.channels.twilio.list-lag=100ms",
                        "--highwater.notification.channels.fcm.base-url=" + providers.uri(),
                        "--highwater.notification.channels.fcm.service-account=" + account,
                        "--highwater.notification.delivery.backoff-base=100ms",
                        "--highwater.notification.delivery.backoff-max=400ms",
                        "--highwater.notification.delivery.poll=50ms",
                        "--highwater.notification.guard.time-limit=400ms",
                        "--highwater.notification.guard.minimum-calls=5",
                        "--highwater.notification.guard.open-for=700ms",
                        "--spring.application.admin.enabled=false",
                        "--server.port=0");
    }

    /// To the topic, as the relay would.
    void announce(OrderEvent event) {
        var message = new ProducerRecord<>(Topics.ORDERS_EVENTS, event.userId(), json.writeValueAsString(event));
        var type = MessageTypes.of(event.getClass()).orElseThrow();
        message.headers()
                .add("ce_id", UUID.randomUUID().toString().getBytes(UTF_8))
                .add("ce_type", type.getBytes(UTF_8));
        producer.send(message);
    }

    /// The worker's own address.
    URI uri() {
        return URI.create("http://localhost:" + worker.getEnvironment().getProperty("local.server.port"));
    }

    JdbcClient jdbc() {
        return worker.getBean(JdbcClient.class);
    }

    /// Order events that the worker has yet to take.
    double lag() {
        return worker.getBean(MeterRegistry.class)
                .get("highwater.consumer.lag")
                .tag("topic", Topics.ORDERS_EVENTS)
                .gauge()
                .value();
    }

    /// `providers` as the health of both processes shows it.
    List<String> health() {
        return List.of(worker, deadLetterWorker).stream()
                .map(process -> String.valueOf(process.getBean("providersHealthIndicator", HealthIndicator.class)
                        .health()
                        .getStatus()))
                .toList();
    }

    private void relay() {
        Set<UUID> sent = new HashSet<>();
        while (running) {
            jdbc().sql("SELECT id, topic, message_key, type, payload FROM outbox_event ORDER BY created_at")
                    .query((row, _) -> {
                        if (sent.add(row.getObject("id", UUID.class))) {
                            var message = new ProducerRecord<>(
                                    row.getString("topic"), row.getString("message_key"), row.getString("payload"));
                            message.headers()
                                    .add("ce_id", row.getString("id").getBytes(UTF_8))
                                    .add("ce_type", row.getString("type").getBytes(UTF_8));
                            producer.send(message);
                        }
                        return true;
                    })
                    .list();
            LockSupport.parkNanos(RELAY_PAUSE_MS * 1_000_000);
        }
    }

    private Path serviceAccount(LocalProviders providers, Path folder) {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            // A key of the default size takes seconds.
            generator.initialize(1024);
            var key = generator.generateKeyPair().getPrivate();
            var pem = "-----BEGIN PRIVATE KEY-----\n"
                    + Base64.getMimeEncoder().encodeToString(key.getEncoded())
                    + "\n-----END PRIVATE KEY-----\n";
            var account = Map.of(
                    "type", "service_account",
                    "project_id", "shop",
                    "client_id", "1",
                    "client_email", "sender@shop.example",
                    "private_key_id", "k1",
                    "private_key", pem,
                    "token_uri", providers.uri() + "/token");
            return Files.writeString(folder.resolve("account.json"), json.writeValueAsString(account));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        running = false;
        relay.join();
        worker.close();
        deadLetterWorker.close();
        producer.close();
    }
}
