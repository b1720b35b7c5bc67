package io.highwater.relay.engine;

import io.debezium.config.Configuration;
import io.debezium.connector.postgresql.PostgresConnectorConfig;
import io.debezium.connector.postgresql.PostgresConnectorTask;
import io.debezium.connector.postgresql.PostgresOffsetContext;
import io.debezium.connector.postgresql.PostgresPartition;
import io.debezium.connector.postgresql.PostgresSchema;
import io.debezium.connector.postgresql.connection.PostgresConnection;
import io.debezium.connector.postgresql.connection.ReplicationConnection;
import io.debezium.pipeline.ChangeEventSourceCoordinator;
import io.debezium.pipeline.ErrorHandler;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;

/// A connector task that blocks on the [WakingQueue] for each batch.
public final class OutboxConnectorTask extends PostgresConnectorTask {
    /// The longest time until a stop or a failed WAL reader is noticed; neither adds an event to the queue.
    private static final Duration LONGEST_SLEEP = Duration.ofMillis(500);

    private volatile String source = "";
    private volatile Configuration given = Configuration.empty();

    @Override
    public ChangeEventSourceCoordinator<PostgresPartition, PostgresOffsetContext> start(Configuration settings) {
        given = settings;
        source = settings.getString("topic.prefix");
        return super.start(settings);
    }

    /// Quotes the publication name, which Debezium inserts unescaped into two string literals. The builder's
    /// literal is compared with the catalog. The decoder's is parsed as an identifier, so an unquoted name with
    /// capitals would match no publication, and all rows would be lost.
    @Override
    protected ReplicationConnection buildReplicationConnection(
            PostgresConnection connection, PostgresSchema schema, PostgresConnectorConfig settings) {
        var publication = settings.publicationName().replace("'", "''");
        var identifier = '"' + publication.replace("\"", "\"\"") + '"';
        var forDecoder = new PostgresConnectorConfig(
                given.edit().with("publication.name", identifier).build());
        var replication = ReplicationConnection.builder(forDecoder)
                .withPublication(publication)
                .withPublicationAutocreateMode(PostgresConnectorConfig.AutoCreateMode.DISABLED)
                .withTableFilter(settings.getTableFilters())
                .withPlugin(PostgresConnectorConfig.LogicalDecoder.PGOUTPUT)
                .withSlot(settings.slotName())
                .dropSlotOnClose(false)
                .createFailOverSlot(given.getBoolean("slot.failover"))
                .statusUpdateInterval(Duration.ofMillis(given.getLong("status.update.interval.ms")))
                .withTypeRegistry(connection.getTypeRegistry())
                .withSchema(schema)
                .jdbcMetadataConnection(connection)
                .build();
        return new BackingOffConnection(replication);
    }

    @Override
    public List<SourceRecord> doPoll() throws InterruptedException {
        var queue = WakingQueue.of(source);
        var batch = queue == null ? List.<SourceRecord>of() : queue.take(LONGEST_SLEEP);
        // Debezium's own poll rethrows the WAL reader's exception.
        return batch.isEmpty() && (queue == null || hasReaderFailed()) ? super.doPoll() : batch;
    }

    private boolean hasReaderFailed() {
        return getErrorHandler().map(ErrorHandler::getProducerThrowable).isPresent();
    }
}
