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
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/// Takes its batches from the {@link WakingQueue} and sleeps in between. Tells the database how far it has got on a
/// thread beside, so that no row waits for that.
///
/// Made by the engine.
public final class OutboxConnectorTask extends PostgresConnectorTask {
    /// A failed reader puts nothing into the queue: it is noticed, as a stop is, after so long.
    private static final Duration LONGEST_SLEEP = Duration.ofMillis(500);

    private final AtomicBoolean confirming = new AtomicBoolean();
    private volatile @Nullable RuntimeException unconfirmed;
    private volatile String source = "";
    private volatile Configuration given = Configuration.empty();

    @Override
    public ChangeEventSourceCoordinator<PostgresPartition, PostgresOffsetContext> start(Configuration settings) {
        given = settings;
        source = settings.getString("topic.prefix");
        return super.start(settings);
    }

    /// Debezium puts the publication's name into two string literals as it is. The builder's is compared with the
    /// catalog. The decoder's is parsed as an identifier, so without quotes its capitals are lost, and with them
    /// all rows.
    @Override
    protected ReplicationConnection buildReplicationConnection(
            PostgresConnection connection, PostgresSchema schema, PostgresConnectorConfig settings) {
        var publication = settings.publicationName().replace("'", "''");
        var identifier = '"' + publication.replace("\"", "\"\"") + '"';
        var forDecoder = new PostgresConnectorConfig(
                given.edit().with("publication.name", identifier).build());
        return ReplicationConnection.builder(forDecoder)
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
    }

    @Override
    public List<SourceRecord> doPoll() throws InterruptedException {
        var queue = WakingQueue.of(source);
        var batch = queue == null ? List.<SourceRecord>of() : queue.take(LONGEST_SLEEP);
        // Debezium's own way to take a batch also throws what the reader failed of.
        return batch.isEmpty() && (queue == null || hasReaderFailed()) ? super.doPoll() : batch;
    }

    private boolean hasReaderFailed() {
        return getErrorHandler().map(ErrorHandler::getProducerThrowable).isPresent();
    }

    /// One at a time: what is asked for meanwhile is done with a later poll, and confirms everything until then.
    @Override
    public void performCommit() {
        var failure = unconfirmed;
        if (failure != null) {
            throw failure;
        }
        if (confirming.compareAndSet(false, true)) {
            Thread.ofVirtual().name("confirm-" + source).start(this::confirm);
        } else {
            shouldPerformCommit.set(true);
        }
    }

    private void confirm() {
        try {
            super.performCommit();
        } catch (RuntimeException failure) {
            unconfirmed = failure;
            shouldPerformCommit.set(true);
        } finally {
            confirming.set(false);
        }
    }
}
