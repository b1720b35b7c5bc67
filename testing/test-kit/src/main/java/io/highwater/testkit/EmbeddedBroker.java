package io.highwater.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.testkit.internal.bridge.Isolation;
import io.highwater.testkit.internal.bridge.RunningBroker;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// A Kafka-compatible broker in this JVM, on a free port of the loopback interface. [HighwaterTest] starts, resets and
/// closes one; without JUnit:
///
/// ```java
/// try (var broker = EmbeddedBroker.start()) {
///     library(broker.bootstrapServers()).lend("978-3", "ann");
///     broker.published("loans").withKey("978-3").awaitTypes("BookLent.v1");
/// }
/// ```
///
/// Thread-safe. Several brokers can run in parallel.
public final class EmbeddedBroker implements AutoCloseable {
    private final RunningBroker broker;
    private final Faults faults;
    private final List<EmbeddedRelay> relays = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable PayloadFormat payloadFormat;

    private EmbeddedBroker(RunningBroker broker) {
        this.broker = broker;
        this.faults = new Faults(broker);
    }

    /// Starts a broker with no topics, and returns when clients can use it.
    public static EmbeddedBroker start() {
        return start(Map.of());
    }

    /// Starts a broker like [#start()], with broker settings such as `num.partitions`.
    ///
    /// @throws IllegalStateException if a setting is invalid
    public static EmbeddedBroker start(Map<String, String> settings) {
        return new EmbeddedBroker(Isolation.launcher().start(Map.copyOf(settings)));
    }

    /// Starts a broker like [#start()], with the settings and topics of an annotation. Starts no relay.
    public static EmbeddedBroker start(HighwaterTest test) {
        var settings = new HashMap<String, String>();
        for (var setting : test.settings()) {
            var nameAndValue = setting.split("=", 2);
            if (nameAndValue.length < 2) {
                throw new IllegalArgumentException("A broker setting is name=value, not '%s'".formatted(setting));
            }
            settings.put(nameAndValue[0].strip(), nameAndValue[1].strip());
        }
        var started = start(settings);
        try {
            List.of(test.topics()).forEach(topic -> started.createTopic(topic, test.partitions()));
            return started;
        } catch (RuntimeException failed) {
            started.close();
            throw failed;
        }
    }

    /// Returns the value for a client's `bootstrap.servers`.
    public String bootstrapServers() {
        return broker.bootstrapServers();
    }

    /// Creates a topic, unless it exists. Producers also create topics automatically, but the relay does not.
    ///
    /// @throws IllegalStateException if the name or the number of partitions is invalid
    public void createTopic(String topic, int partitions) {
        running().createTopic(topic, partitions);
    }

    /// Selects a topic's committed records from any producer since the last [#reset].
    public Published published(String topic) {
        return new Published(new BrokerRecords(this), topic);
    }

    /// Sends a message to a listener under test as the relay would, and waits until it is stored. Ignores faults.
    ///
    /// @param payload an instance of a class with `@MessageType`
    public void send(String topic, String key, Object payload) {
        var headers = Map.of(
                "ce_specversion",
                "1.0",
                "ce_id",
                UUID.randomUUID().toString(),
                "ce_type",
                MessageTypes.of(payload.getClass()),
                "ce_source",
                "/test",
                "ce_subject",
                key,
                "ce_time",
                Instant.now().toString(),
                "content-type",
                "application/json");
        running().send(topic, key, payloadFormat().write(payload), headers);
    }

    /// Sends a record with exactly this value and headers, in UTF-8, and waits until it is stored. Ignores faults.
    public void send(String topic, String key, String value, Map<String, String> headers) {
        running().send(topic, key, value.getBytes(UTF_8), headers);
    }

    /// Sets how payloads are written and read from now on. The default is a [JsonFormat]; with [HighwaterTest] in a
    /// Spring test, one with the application's `JsonMapper`.
    public void usePayloadFormat(PayloadFormat format) {
        payloadFormat = format;
    }

    /// Returns the fault injection for requests of the application and the relay.
    public Faults faults() {
        return faults;
    }

    /// Starts a relay like [#startRelay(String, String, String)], with a data source's URL and credentials.
    ///
    /// @param dataSource a data source with a `getPassword()` method, such as HikariCP's or PostgreSQL's
    public EmbeddedRelay startRelay(DataSource dataSource) {
        var login = DatabaseLogin.of(dataSource);
        return startRelay(dataSource, login.user(), login.password());
    }

    /// Starts a relay like [#startRelay(String, String, String)], with a data source's URL. [#advanceTime] uses the
    /// data source, so `user` needs no access to scheduled messages.
    public EmbeddedRelay startRelay(DataSource dataSource, String user, String password) {
        return startRelay(DatabaseLogin.of(dataSource).jdbcUrl(), user, password, dataSource::getConnection);
    }

    /// Starts the outbox relay from a PostgreSQL database to this broker. Returns when the rows that are already in
    /// the outbox table have been sent. Closing the broker also stops the relay.
    ///
    /// @param user a superuser, or a role with `REPLICATION` that may read the outbox table
    /// @throws IllegalStateException if the database lacks a prerequisite, such as `wal_level=logical`
    public EmbeddedRelay startRelay(String jdbcUrl, String user, String password) {
        return startRelay(jdbcUrl, user, password, () -> DriverManager.getConnection(jdbcUrl, user, password));
    }

    private EmbeddedRelay startRelay(
            String jdbcUrl, String user, String password, ScheduledMessages.Connections application) {
        var relay = new EmbeddedRelay(
                running().startRelay(jdbcUrl, user, password), new ScheduledMessages(application), relays::remove);
        relays.add(relay);
        relay.awaitStart();
        return relay;
    }

    /// Simulates the passing of time in the relays' databases, for declared schedules and for the messages scheduled
    /// since the last [#reset]. Their due times are brought forward, and no clock changes. Returns when the
    /// application has moved the due messages into its outbox.
    ///
    /// @param time the time to advance by; not negative
    /// @throws IllegalStateException if no relay has access to a table of scheduled messages
    /// @throws AssertionError        if a due message is not moved within 30 s
    public void advanceTime(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("Time cannot go back, but was to advance by " + time);
        }
        var advanced = new HashSet<String>();
        relays.forEach(relay -> relay.scheduledMessages().advance(time, advanced));
        if (advanced.isEmpty()) {
            throw new IllegalStateException("advanceTime needs the table outbox_scheduled_message, and a relay that was"
                    + " started with the application's DataSource or with a user who may update that table");
        }
    }

    /// Prepares the next test: ends all faults, waits for the relays, and hides existing records from [#published].
    /// Recurring schedules return to their real times.
    /// Topics, records and consumer groups remain, so that the application's clients are not disturbed.
    public void reset() {
        faults.heal();
        awaitRelays(ConditionPoller.DEFAULT);
        relays.forEach(relay -> relay.scheduledMessages().reset());
        running().forgetRecords();
    }

    /// Stops the relays and the broker, and deletes their files. Idempotent.
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            faults.heal();
            relays.forEach(EmbeddedRelay::close);
            broker.close();
        }
    }

    /// Waits until the relays have sent all rows, unless a fault is active that could block them.
    void awaitRelays(Duration timeout) {
        if (faults.active().isEmpty()) {
            relays.forEach(relay -> relay.awaitRelayed(timeout));
        }
    }

    PayloadFormat payloadFormat() {
        var chosen = payloadFormat;
        try {
            if (chosen == null) {
                chosen = new JsonFormat();
                payloadFormat = chosen;
            }
            return chosen;
        } catch (NoClassDefFoundError missing) {
            throw new IllegalStateException("Payloads need Jackson 3 on the class path, or usePayloadFormat", missing);
        }
    }

    List<EmbeddedRelay> relays() {
        return relays;
    }

    RunningBroker running() {
        if (closed.get()) {
            throw new IllegalStateException("The embedded broker is closed");
        }
        return broker;
    }
}
