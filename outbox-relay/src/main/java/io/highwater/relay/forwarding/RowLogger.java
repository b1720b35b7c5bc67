package io.highwater.relay.forwarding;

import io.highwater.router.internal.BinaryColumns;
import io.highwater.router.internal.OutboxRow;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the outcome for individual rows.
final class RowLogger {
    private static final Logger LOG = LoggerFactory.getLogger(RowLogger.class);

    private RowLogger() {}

    static void forwarded(OutboxRow row, RecordMetadata metadata) {
        LOG.atDebug()
                .addKeyValue("topic", metadata.topic())
                .addKeyValue("partition", metadata.partition())
                .addKeyValue("offset", metadata.hasOffset() ? metadata.offset() : -1)
                .addKeyValue("type", row.type())
                .addKeyValue("id", row.id())
                .addKeyValue("correlationId", row.correlationId())
                .addKeyValue("traceparent", row.traceparent())
                .log("forwarded");
    }

    static void refused(QuarantineCause refusal) {
        LOG.atError()
                .addKeyValue("reason", refusal.reason())
                .addKeyValue("detail", refusal.detail())
                .addKeyValue("id", refusal.columns().get("id"))
                .addKeyValue("topic", BinaryColumns.topicOf(refusal.columns()))
                .addKeyValue("type", refusal.columns().get("type"))
                .log(
                        "the outbox row {} cannot be sent to {} and goes to quarantine: {}, {}",
                        refusal.columns().get("id"),
                        BinaryColumns.topicOf(refusal.columns()),
                        refusal.reason(),
                        refusal.detail());
    }

    /// Logs a row that is skipped because it cannot be quarantined either. One row must not block all others.
    static void left(QuarantineCause refusal, String cause) {
        LOG.atError()
                .addKeyValue("id", refusal.columns().get("id"))
                .addKeyValue("error", cause)
                .log(
                        "the quarantine refused the row {} as well; it is left in its outbox table: {}",
                        refusal.columns().get("id"),
                        cause);
    }
}
