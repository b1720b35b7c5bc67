package io.highwater.console.kafka;

import io.highwater.console.reading.ProblemException;
import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.internal.AccessSettings;
import io.highwater.kafka.internal.AuditTopic;
import io.highwater.kafka.internal.Complaint;
import io.highwater.kafka.internal.ConnectTimeouts;
import io.highwater.kafka.internal.Scan;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/// The console's Kafka admin client, consumer and producer, closed when idle. Every failure is a [ProblemException].
@Component
public final class Clients {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int REQUEST_TIMEOUT_MS = 5_000;

    private final String servers;
    private final Map<String, String> access;
    private final LazyClient<Admin> admin = new LazyClient<>(this::openAdmin, Clients::closeAdmin);
    private final LazyClient<Consumer<byte[], byte[]>> consumer = new LazyClient<>(this::openConsumer, Consumer::close);
    private final LazyClient<Producer<byte[], byte[]>> producer = new LazyClient<>(this::openProducer, Producer::close);

    /// Guards the consumer. Running one scan at a time also bounds the memory used by large records.
    private final ReentrantLock scanning = new ReentrantLock(true);

    public interface Call<C, R> {
        R on(C client) throws InterruptedException, ExecutionException;
    }

    Clients(Environment settings) {
        var given = new HashMap<>(Binder.get(settings)
                .bind("highwater.kafka", Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of));
        given.values().removeIf(String::isBlank);
        servers = settings.getRequiredProperty("highwater.bootstrap-servers");
        access = AccessSettings.clientProperties(given);
    }

    public <R> R admin(Call<Admin, R> call) {
        return use(admin, call);
    }

    public <R> R producer(Call<Producer<byte[], byte[]>, R> call) {
        return use(producer, call);
    }

    /// Runs the call with exclusive use of the consumer, waiting for the lock if necessary.
    public <R> R consumer(Call<Consumer<byte[], byte[]>, R> call) {
        awaitTurn();
        try {
            return use(consumer, call);
        } catch (OutOfMemoryError _) {
            // The client allocates a whole batch, which no setting limits. Only that allocation has failed.
            consumer.discard();
            throw ProblemException.unavailable(
                    "A record here is too large for the console's memory. Start at another offset, or raise"
                            + " HIGHWATER_HEAP_CONSOLE.");
        } finally {
            scanning.unlock();
        }
    }

    /// Creates the audit topic unless it exists.
    public void createAuditTopic(String name) {
        admin(client -> {
            AuditTopic.create(client, name);
            return name;
        });
    }

    private void awaitTurn() {
        try {
            if (!scanning.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw ProblemException.unavailable("The console is busy reading other records.");
            }
        } catch (InterruptedException _) {
            throw stopping();
        }
    }

    private <C, R> R use(LazyClient<C> holder, Call<C, R> call) {
        try {
            C client = holder.acquire();
            try {
                return call.on(client);
            } finally {
                holder.release();
            }
        } catch (ExecutionException | KafkaException e) {
            throw problem(e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e);
        } catch (InterruptedException _) {
            throw stopping();
        }
    }

    private ProblemException problem(Throwable cause) {
        return switch (cause) {
            case UnknownTopicOrPartitionException _, InvalidTopicException _ ->
                ProblemException.missing("There is no such topic.");
            case AuthorizationException _ ->
                new ProblemException(
                        HttpStatus.FORBIDDEN, "The console's Kafka user lacks an ACL: " + cause.getMessage());
            case TimeoutException _ ->
                ProblemException.unavailable("The cluster at %s does not answer in time.".formatted(servers));
            default ->
                ProblemException.unavailable(StringUtils.capitalize(
                        Complaint.of(cause, servers, access.getOrDefault("security.protocol", "PLAINTEXT"))));
        };
    }

    private static ProblemException stopping() {
        Thread.currentThread().interrupt();
        return ProblemException.unavailable("The console is stopping.");
    }

    private Admin openAdmin() {
        return Admin.create(settings());
    }

    /// Closes the idle client. Only a full GC releases the memory that large topics and records used.
    private static void closeAdmin(Admin idle) {
        idle.close(TIMEOUT);
        System.gc();
    }

    private Consumer<byte[], byte[]> openConsumer() {
        var settings = settings();
        settings.putAll(Scan.SETTINGS);
        settings.putAll(
                Map.of("max.partition.fetch.bytes", 32 << 10, "fetch.max.bytes", 256 << 10, "max.poll.records", 20));
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Producer<byte[], byte[]> openProducer() {
        var settings = settings();
        settings.putAll(DeadLetterPurge.PRODUCER_SETTINGS);
        settings.putAll(Map.of(
                "max.block.ms", TIMEOUT.toMillis(), "delivery.timeout.ms", 4 * REQUEST_TIMEOUT_MS, "linger.ms", 0));
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private Map<String, Object> settings() {
        var settings = new HashMap<String, Object>(access);
        settings.put("bootstrap.servers", servers);
        settings.put("client.id", "console");
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("default.api.timeout.ms", (int) TIMEOUT.toMillis());
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", false);
        ConnectTimeouts.addDefaults(settings);
        return settings;
    }
}
