package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.testing.TestBroker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/// A unique source name and topic for one test, and the relays that the test starts for them.
final class Trial implements AutoCloseable {
    private final String name = "trial" + UUID.randomUUID().toString().substring(0, 8);
    private final List<BareRelay> relays = new ArrayList<>();
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", TestBroker.bootstrapServers()));

    private volatile Consumer<String> onSent = _ -> {};

    /// Returns the name of both the source and the topic.
    String name() {
        return name;
    }

    String slot() {
        return "outbox_" + name;
    }

    void createTopic() throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(name, Optional.of(1), Optional.empty())))
                .all()
                .get();
    }

    void deleteRecordsBefore(long offset) throws ExecutionException, InterruptedException {
        admin.deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    BareRelay relay(OutboxDatabase database, Path directory) {
        return relay(database, directory, Map.of());
    }

    /// @param ofSource additional settings of the source
    BareRelay relay(OutboxDatabase database, Path directory, Map<String, String> ofSource) {
        var settings = new HashMap<>(Map.of("relay.heartbeat-interval", "100ms", "relay.lag-interval", "100ms"));
        settings.put("relay.sources.%s.url".formatted(name), database.url());
        ofSource.forEach((key, value) -> settings.put("relay.sources.%s.%s".formatted(name, key), value));
        relays.add(BareRelay.start(TestBroker.bootstrapServers(), directory, settings, id -> onSent.accept(id)));
        return relays.getLast();
    }

    /// Makes the relay that sends the `count`th row from now on stand still, until its engine is stopped.
    ///
    /// @return completes when it stands still
    CompletableFuture<Void> standStillAfter(int count) {
        var left = new AtomicInteger(count);
        var stands = new CompletableFuture<Void>();
        onSent = _ -> {
            if (left.decrementAndGet() == 0) {
                stands.complete(null);
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException stopped) {
                    throw new InterruptException(stopped);
                }
            }
        };
        return stands;
    }

    /// Stops the relay, and waits until its PostgreSQL sessions have ended.
    void stop(BareRelay relay, OutboxDatabase database) {
        relay.close();
        var sessions = "SELECT coalesce(string_agg(application_name || ': ' || query, '; '), '')"
                + " FROM pg_stat_activity WHERE usename = 'relay'";
        await().untilAsserted(() -> assertThat(database.text(sessions)).isEmpty());
    }

    /// Inserts rows with one key, each in its own transaction.
    void insert(OutboxDatabase database, String... payloads) throws SQLException {
        for (var payload : payloads) {
            database.insert(name, "alice", payload);
        }
    }

    /// Returns the topic's payloads once the relay reports that it has sent every row.
    List<String> sentBy(BareRelay relay, OutboxDatabase database) throws Exception {
        var now = Instant.ofEpochMilli(database.count("SELECT ceil(extract(epoch FROM now()) * 1000)"));
        await().untilAsserted(() -> {
            database.execute("SELECT pg_logical_emit_message(true, 'test', '')");
            assertThat(relay.status().completeUpTo()).as("%s", relay.status()).isAfter(now);
        });
        try (var reader = new TopicReader(TestBroker.bootstrapServers(), name)) {
            var partition = new TopicPartition(name, 0);
            reader.readTo(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset());
            return reader.payloads();
        }
    }

    static void awaitWaiting(BareRelay relay, BlockedComponent link, String... words) {
        await().untilAsserted(() -> {
            var status = relay.status();
            assertThat(status.link()).isEqualTo(link);
            assertThat(status.detail() == null ? status.waiting() : status.detail())
                    .contains(words);
        });
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60));
    }

    @Override
    public void close() {
        relays.forEach(BareRelay::close);
        admin.close();
    }
}
