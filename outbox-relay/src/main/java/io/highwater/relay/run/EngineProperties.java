package io.highwater.relay.run;

import io.highwater.relay.engine.ConfiguredSnapshotQuery;
import io.highwater.relay.engine.EmptySourceInfoStructMaker;
import io.highwater.relay.engine.EncodingConnectionFactory;
import io.highwater.relay.engine.OutboxConnector;
import io.highwater.relay.engine.WakingQueue;
import io.highwater.relay.offset.DurableOffsetBackingStore;
import io.highwater.relay.offset.OffsetFile;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.Table;
import java.util.Properties;
import java.util.stream.Collectors;

/// Builds the Debezium settings of one source. All other settings keep Debezium's defaults.
final class EngineProperties {
    /// The size of the largest payload, encoded in Base64.
    private static final int WIDEST_ROW_BYTES = 1_200_000;

    private EngineProperties() {}

    /// Returns the engine's properties. `snapshotQuery` selects the rows if the engine takes a snapshot.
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
        // The supervisor does the retrying, so a failing engine must end and report its exception.
        properties.setProperty("errors.max.retries", "0");
        // A resuming engine connects twice. The database refuses the second connection until it has noticed that the
        // first is closed.
        properties.setProperty("slot.max.retries", "10");
        properties.setProperty("slot.retry.delay.ms", "100");
        properties.setProperty("task.management.timeout.ms", "60000");
        properties.setProperty("record.processing.threads", "1");
    }

    private static void reading(Properties properties, Source source, Table table) {
        properties.setProperty("plugin.name", "pgoutput");
        properties.setProperty("slot.name", source.slot());
        // From PostgreSQL 17 on, a standby server can keep a copy of the slot. Older versions ignore this setting.
        properties.setProperty("slot.failover", "true");
        properties.setProperty("publication.name", source.publication());
        properties.setProperty("publication.autocreate.mode", "disabled");
        properties.setProperty("table.include.list", patternOf(table));
        // Logical decoding messages serve only as heartbeats, and must not become records.
        properties.setProperty("message.prefix.exclude.list", ".*");
        properties.setProperty("tombstones.on.delete", "false");
        properties.setProperty("skipped.operations", "u,d,t");
        properties.setProperty("queue.provider.type", WakingQueue.TYPE);
        // The WAL reader sleeps this long when its queue is full, and after five empty reads of 1 ms each.
        properties.setProperty("poll.interval.ms", "2");
        // This interval also bounds how long a stopping database waits for the connector to disconnect.
        properties.setProperty("status.update.interval.ms", "2000");
    }

    /// Returns the table's name as an exact pattern. Debezium splits the setting at commas, and ignores case.
    private static String patternOf(Table table) {
        return (table.schema() + "." + table.name())
                .codePoints()
                .mapToObj("\\x{%x}"::formatted)
                .collect(Collectors.joining("", "(?-i)", ""));
    }

    /// Disables the parts of an event that the relay does not read, because one thread decodes all rows of a
    /// source.
    private static void events(Properties properties) {
        properties.setProperty("extended.headers.enabled", "false");
        properties.setProperty("sourceinfo.struct.maker", EmptySourceInfoStructMaker.class.getName());
        // The primary key includes created_at, which would be formatted twice. Table and column are patterns.
        properties.setProperty("message.key.columns", ".*:\\bid");
    }

    private static void snapshot(Properties properties, String query) {
        // Takes a snapshot if there is no offset or no slot. GapDetector drops the slot to force one.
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
        // The driver's fetch size counts rows, and each row may have the maximum size.
        properties.setProperty("snapshot.fetch.size", Integer.toString(Math.clamp(bytes / WIDEST_ROW_BYTES, 1, 1024)));
    }

    private static void position(Properties properties, Source source, RelaySettings settings) {
        properties.setProperty("offset.storage", DurableOffsetBackingStore.class.getName());
        properties.setProperty(
                DurableOffsetBackingStore.FILE,
                OffsetFile.of(source, settings).path().toString());
        // Offsets are flushed each second and when the engine ends. Rows after the flushed offset are sent again only
        // after a crash, and only to a cluster without transactions.
        properties.setProperty("offset.flush.interval.ms", "1000");
        // Heartbeats make the engine confirm WAL that has no outbox rows. SlotLagMonitor writes such WAL.
        properties.setProperty(
                "heartbeat.interval.ms",
                Long.toString(settings.heartbeatInterval().toMillis()));
    }
}
