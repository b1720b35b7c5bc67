package io.highwater.examples.tenants;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.kafka.deadletter.DeadLetterOperations;
import io.highwater.kafka.deadletter.Selection;
import io.highwater.kafka.internal.Scan;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/// A broker, the databases of a layout, and their relays.
final class World implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(3);
    static final List<String> ALL_NOTES = List.of("booked", "reserved", "invoiced", "reminded", "listed");

    private static final String SUPERUSER = "postgres";

    /// A note fails if the table `fault` says so, and otherwise at every nth attempt.
    private static final String FAULTS = """
        CREATE TABLE fault (address text, what text);
        CREATE SEQUENCE attempt;
        CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          IF (NEW.address, NEW.what) IN (SELECT * FROM fault) OR nextval('attempt') % ONE_IN = 0 THEN
            RAISE EXCEPTION 'no note for %', NEW.address;
          END IF;
          RETURN NEW;
        END $$;
        CREATE TRIGGER fail BEFORE INSERT ON note FOR EACH ROW EXECUTE FUNCTION fail();
        ALTER TABLE note ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
        CREATE POLICY own ON note USING (clinic = current_setting('app.clinic'))\
        """;

    final EmbeddedBroker broker = EmbeddedBroker.start(Map.of("group.min.session.timeout.ms", "1000"));

    private final Layout layout;
    private final String name;
    private final int failingOneIn;
    private final String server = TestDatabase.jdbcUrl("");
    private final Set<String> urls = new LinkedHashSet<>();

    World(Layout layout, String name, int failingOneIn) {
        this(layout, name, failingOneIn, 2);
    }

    World(Layout layout, String name, int failingOneIn, int partitions) {
        this.layout = layout;
        this.name = name;
        this.failingOneIn = failingOneIn;
        TestDatabase.create(name);
        Stream.of("visits", "visit_reminders", "room_commands", "saga_replies")
                .forEach(topic -> broker.createTopic(topic, partitions));
        Instance.CLINICS.forEach(this::create);
    }

    List<String> arguments() {
        return List.of(layout.name(), server, name, broker.bootstrapServers());
    }

    /// Makes a clinic's own tables.
    void create(String clinic) {
        var url = urlOf(clinic);
        if (!urls.add(url)) {
            return;
        }
        switch (layout) {
            case SHARED -> {}
            case SCHEMAS ->
                sql(server + name)
                        .sql("CREATE SCHEMA %s AUTHORIZATION %s".formatted(clinic, name))
                        .update();
            case DATABASES ->
                sql(server + name)
                        .sql("CREATE DATABASE %1$s_%2$s OWNER %1$s".formatted(name, clinic))
                        .update();
        }
        var owner = new DriverManagerDataSource(url, name, name);
        new ResourceDatabasePopulator(new ClassPathResource("schema.sql")).execute(owner);
        new JdbcTemplate(owner).execute(FAULTS.replace("ONE_IN", String.valueOf(failingOneIn)));
    }

    /// Starts a relay for each of these clinics' outboxes, once the application has made them.
    void startRelays(List<String> clinics) {
        clinics.stream().map(this::urlOf).distinct().forEach(url -> {
            await().atMost(TIMEOUT)
                    .until(() -> sql(url).sql("SELECT to_regclass('outbox_scheduled_message') IS NOT NULL")
                            .query(Boolean.class)
                            .single());
            broker.startRelay(url, SUPERUSER, SUPERUSER);
        });
    }

    JdbcClient sqlOf(String clinic) {
        return sql(urlOf(clinic));
    }

    /// Returns every note as `clinic address what`, and fails if one lies in another clinic's tables.
    List<String> notes() {
        var notes = new ArrayList<String>();
        urls.forEach(url -> sql(url).sql("SELECT clinic, address, what FROM note")
                .query(row -> {
                    assertThat(urlOf(row.getString(1))).isEqualTo(url);
                    notes.add(String.join(" ", row.getString(1), row.getString(2), row.getString(3)));
                }));
        return notes;
    }

    List<String> notesOf(String clinic) {
        return sqlOf(clinic)
                .sql("SELECT concat_ws(' ', clinic, address, what) FROM note WHERE clinic = ?")
                .param(clinic)
                .query((row, _) -> row.getString(1))
                .list();
    }

    static List<String> expected(String clinic, String visit, List<String> whats) {
        return whats.stream()
                .map(what -> String.join(" ", clinic, Instance.addressOf(clinic, visit), what))
                .toList();
    }

    void fail(String clinic, String visit, String what) {
        sqlOf(clinic)
                .sql("INSERT INTO fault VALUES (?, ?)")
                .params(Instance.addressOf(clinic, visit), what)
                .update();
    }

    void endConnections() {
        sql(server + SUPERUSER)
                .sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ?")
                .param(name)
                .query()
                .listOfRows();
    }

    /// Refuses the application's connections to a clinic's database. The relay and this test still reach it.
    void setDown(String clinic, boolean isDown) {
        var database = name + "_" + clinic;
        var admin = sql(server + SUPERUSER);
        admin.sql("ALTER DATABASE %s CONNECTION LIMIT %s".formatted(database, isDown ? 0 : -1))
                .update();
        admin.sql(
                        "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = ? AND datname = ? AND ?")
                .params(name, database, isDown)
                .query()
                .listOfRows();
    }

    /// Returns the keys, values and headers of the records that a topic has now.
    List<String> dumpOf(String topic) {
        var records = new ArrayList<String>();
        try (var consumer = consumer()) {
            var scan = new Scan(consumer, TIMEOUT);
            assertThat(scan.readAll(
                            scan.wholeOf(List.of(topic)),
                            record -> records.add(Stream.concat(
                                            Stream.of(record.key(), record.value()),
                                            Stream.of(record.headers().toArray())
                                                    .map(Header::value))
                                    .filter(Objects::nonNull)
                                    .map(bytes -> new String(bytes, UTF_8))
                                    .collect(Collectors.joining(" ")))))
                    .isTrue();
        }
        return records;
    }

    /// Redrives all dead letters of a topic that no later record of their key has overtaken.
    void redrive(String topic) throws InterruptedException, ExecutionException {
        try (var consumer = consumer();
                var admin = Admin.create(cluster());
                var producer = new KafkaProducer<>(cluster(), new ByteArraySerializer(), new ByteArraySerializer())) {
            var operations = new DeadLetterOperations(new Scan(consumer, TIMEOUT), admin, new HashMap<>());
            var plan = operations.plan(new Selection(Selection.Action.REDRIVE, topic, "", ""));
            operations.carryOut(plan, producer, "a test", "the fault is gone", Duration.ZERO);
        }
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        var settings = new HashMap<>(Scan.SETTINGS);
        settings.putAll(cluster());
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> cluster() {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    private String urlOf(String clinic) {
        return layout.urlOf(server, name, clinic);
    }

    private static JdbcClient sql(String url) {
        return JdbcClient.create(new DriverManagerDataSource(url, SUPERUSER, SUPERUSER));
    }

    @Override
    public void close() {
        broker.close();
    }
}
