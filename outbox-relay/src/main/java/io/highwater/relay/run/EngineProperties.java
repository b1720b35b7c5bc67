package io.highwater.relay.run;

import io.highwater.relay.engine.ConfiguredSnapshotQuery;
import io.highwater.relay.engine.EmptySourceInfoStructMaker;
import io.highwater.relay.engine.EncodingConnectionFactory;
import io.highwater.relay.engine.OutboxConnector;
import io.highwater.relay.engine.WakingQueue;
import io.highwater.relay.engine.WakingSocketFactory;
import io.highwater.relay.offset.DurableOffsetBackingStore;
import io.highwater.relay.offset.OffsetFile;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.Table;
import java.util.Properties;
import java.util.stream.Collectors;

/// The Debezium settings of one source. What is not said here is Debezium's default.
final class EngineProperties {
    /// The largest payload in Base64.
    private static final int WIDEST_ROW_BYTES = 1_200_000;

    private EngineProperties() {}

    /// @param snapshotQuery selects the rows of a snapshot, should the engine take one
    static Properties of(Source source, RelaySettings settings, Table table, String snapshotQuery) {
        var properties = new Properties();
        connector(properties, source);
        reading(properties, source, table);
        events(properties);
        snapshot(properties, snapshotQuery);
        memory(properties, settings);
        position(properties, source, settings);
        return properties;
    }

    private static void connector(Properties properties, Source source) {
        properties.setProperty("name", source.slot());
        properties.setProperty("connector.class", OutboxConnector.class.getName());
        properties.setProperty("topic.prefix", source.name());
        properties.setProperty("database.hostname", source.host());
        properties.setProperty("database.port", Integer.toString(source.port()));
        properties.setProperty("database.dbname", source.database());
        properties.setProperty("database.connection.factory.class", EncodingConnectionFactory.class.getName());
        properties.setProperty("database.user", source.user());
        properties.setProperty("database.password", source.password());
        source.driverProperties().forEach((name, value) -> properties.setProperty("driver." + name, value));
        // Retrying is the supervisor's: an engine that fails ends, and says why.
        properties.setProperty("errors.max.retries", "0");
        // An engine that resumes connects twice. The database may need a moment to notice that the first connection is
        // closed, and until then refuses the second one.
        properties.setProperty("slot.max.retries", "10");
        properties.setProperty("slot.retry.delay.ms", "100");
        properties.setProperty("task.management.timeout.ms", "60000");
        properties.setProperty("record.processing.threads", "1");
    }

    private static void reading(Properties properties, Source source, Table table) {
        properties.setProperty("plugin.name", "pgoutput");
        properties.setProperty("slot.name", source.slot());
        // From PostgreSQL 17 on, a standby server can keep a copy of the slot. On older ones this changes nothing.
        properties.setProperty("slot.failover", "true");
        properties.setProperty("publication.name", source.publication());
        properties.setProperty("publication.autocreate.mode", "disabled");
        properties.setProperty("table.include.list", patternOf(table));
        // Logical messages are heartbeats here, and nothing else.
        properties.setProperty("message.prefix.exclude.list", ".*");
        properties.setProperty("tombstones.on.delete", "false");
        properties.setProperty("skipped.operations", "u,d,t");
        properties.setProperty("queue.provider.type", WakingQueue.TYPE);
        // How soon a reader that found the queue full looks again.
        properties.setProperty("poll.interval.ms", "10");
        properties.setProperty("driver.socketFactory", WakingSocketFactory.class.getName());
        properties.setProperty("driver.socketFactoryArg", source.name());
        // Also how soon a connector notices that its database wants to stop, and the database waits for that.
        properties.setProperty("status.update.interval.ms", "2000");
    }

    /// Debezium splits the setting at commas, and ignores the case unless the pattern forbids it.
    private static String patternOf(Table table) {
        return (table.schema() + "." + table.name())
                .codePoints()
                .mapToObj("\\x{%x}"::formatted)
                .collect(Collectors.joining("", "(?-i)", ""));
    }

    /// One thread decodes all rows of a source, and limits its rate. It builds nothing that the relay does not read.
    private static void events(Properties properties) {
        properties.setProperty("extended.headers.enabled", "false");
        properties.setProperty("sourceinfo.struct.maker", EmptySourceInfoStructMaker.class.getName());
        // The primary key has created_at, which would be formatted a second time. Table and column are patterns.
        properties.setProperty("message.key.columns", ".*:\\bid");
    }

    private static void snapshot(Properties properties, String query) {
        // Without a position, and with one whose slot is gone. GapDetector drops the slot to get a snapshot.
        properties.setProperty("snapshot.mode", "when_needed");
        properties.setProperty("snapshot.locking.mode", "none");
        properties.setProperty("snapshot.query.mode", "custom");
        properties.setProperty("snapshot.query.mode.custom.name", ConfiguredSnapshotQuery.NAME);
        properties.setProperty(ConfiguredSnapshotQuery.QUERY, query);
    }

    private static void memory(Properties properties, RelaySettings settings) {
        var bytes = settings.queueBytes(Runtime.getRuntime().maxMemory());
        properties.setProperty(WakingQueue.MEMORY, Long.toString(bytes));
        properties.setProperty("max.batch.size", "1024");
        properties.setProperty("max.queue.size", "2048");
        // The driver counts rows, and any of them may be as wide as the table allows.
        properties.setProperty("snapshot.fetch.size", Integer.toString(Math.clamp(bytes / WIDEST_ROW_BYTES, 1, 1024)));
    }

    private static void position(Properties properties, Source source, RelaySettings settings) {
        properties.setProperty("offset.storage", DurableOffsetBackingStore.class.getName());
        properties.setProperty(
                DurableOffsetBackingStore.FILE,
                OffsetFile.of(source, settings).path().toString());
        // After the last batch of a second, and when the engine ends. What is behind the file is sent again only after
        // a crash, and only to a cluster without transactions.
        properties.setProperty("offset.flush.interval.ms", "1000");
        // Has the engine confirm what is not a row, too. See SlotLagMonitor, which sees to it that there is something.
        properties.setProperty(
                "heartbeat.interval.ms",
                Long.toString(settings.heartbeatInterval().toMillis()));
    }
}
