package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;

/// Writes numbered rows for a new topic to the order outbox, and reads the resulting committed records.
///
/// Thread-safety: one thread may write while another reads.
final class NumberedRows implements AutoCloseable {
    private static final int KEYS = 17;
    private static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// Idempotent insert, so that a commit with an unknown outcome can be retried.
    private static final String INSERT = """
        INSERT INTO outbox_event (id, topic, message_key, type, source, subject, payload, created_at)
        SELECT md5(topic || n)::uuid, topic, n % ?, 'Numbered.v1', '/system-tests', n, n, ?
        FROM (VALUES (?)) AS given (topic), generate_series(?, ?) AS n ORDER BY n
        ON CONFLICT DO NOTHING
        """;

    private final String topic = "numbered-" + UUID.randomUUID();
    private final Platform platform;
    private final Admin admin;
    private final KafkaConsumer<String, String> consumer;
    private final List<Integer> read = new ArrayList<>();
    private Connection connection;
    private int written;

    NumberedRows(Platform platform) throws Exception {
        this.platform = platform;
        connection = platform.database("orders");
        Map<String, Object> settings = platform.kafka();
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        admin = Admin.create(settings);
        if (platform.directory().secrets().isSecured()
                && platform.directory().ports().isBrokerBundled()) {
            admin.createAcls(List.of(SecuredApacheKafkaIT.granted(
                            "User:outbox-relay", AclOperation.WRITE, ResourceType.TOPIC, topic)))
                    .all()
                    .get();
        }
        admin.createTopics(List.of(new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())))
                .all()
                .get();
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList());
    }

    /// Commits the next rows in one transaction; waits while the database is down.
    void write(int count) {
        var created = OffsetDateTime.now(ZoneOffset.UTC);
        if (!inserts(count, created)) {
            Awaitility.await().atMost(TIMEOUT).until(() -> inserts(count, created));
        }
        written += count;
    }

    private boolean inserts(int count, OffsetDateTime created) {
        try {
            connection = connection.isClosed() ? platform.database("orders") : connection;
            try (var insert = connection.prepareStatement(INSERT)) {
                insert.setInt(1, KEYS);
                insert.setObject(2, created);
                insert.setString(3, topic);
                insert.setInt(4, written);
                insert.setInt(5, written + count - 1);
                insert.executeUpdate();
                return true;
            }
        } catch (SQLException e) {
            assertThat(e.getSQLState()).as("the database is down: %s", e).matches("(08|57).*");
            return false;
        }
    }

    /// Reads until `count` distinct rows have arrived.
    void readUntil(int count) {
        var different = new HashSet<>(read);
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (different.size() < count && System.nanoTime() < deadlineNs) {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                read.add(Integer.valueOf(record.value()));
                different.add(read.getLast());
            }
        }
    }

    void assertEachArrivesOnceInTheOrderOfItsKey() {
        // Any duplicates from a restarted relay arrive before these rows.
        write(KEYS);
        readUntil(written);
        assertThat(byKey(read.stream()))
                .isEqualTo(byKey(IntStream.range(0, written).boxed()));
    }

    private static Map<Integer, List<Integer>> byKey(Stream<Integer> numbers) {
        return numbers.collect(Collectors.groupingBy(number -> number % KEYS));
    }

    @Override
    public void close() throws Exception {
        consumer.close();
        try (admin;
                var last = connection;
                var delete = last.prepareStatement("DELETE FROM outbox_event WHERE topic = ?")) {
            delete.setString(1, topic);
            delete.executeUpdate();
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }
}
