package io.highwater.router;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_BYTES_SCHEMA;

import io.highwater.router.internal.ChangeEventReader;
import io.highwater.router.internal.MalformedRowException;
import io.highwater.router.internal.OutboxRow;
import io.highwater.router.internal.RawRow;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/// Converts Debezium's change events of an outbox table into the records that the relay would send. The connector needs
/// `ByteArrayConverter` for keys, values and headers.
///
/// Updates and deletes are dropped. Heartbeats pass through as strings, because they advance the connector's offset.
///
/// Thread-safety: any thread, once it is configured.
public final class OutboxRouter implements Transformation<SourceRecord>, Versioned {
    private static final String PREFIX = "topic.prefix";

    private final ChangeEventReader events = new ChangeEventReader();
    private String prefix = "";

    /// Creates the transformation. Called by Kafka Connect.
    public OutboxRouter() {}

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(PREFIX, ConfigDef.Type.STRING, "", ConfigDef.Importance.LOW, "Put before each row's topic.");
    }

    @Override
    public void configure(Map<String, ?> settings) {
        prefix = new AbstractConfig(config(), settings, false).getString(PREFIX);
    }

    /// @throws DataException if the row is malformed, and can never be sent
    @Override
    public @Nullable SourceRecord apply(SourceRecord event) {
        if (event.value() != null && !ChangeEventReader.isChange(event)) {
            var text = new ProducerRecord<>(event.topic(), textOf(event.key()), textOf(event.value()));
            return withContent(event, event.topic(), text);
        }
        return events.insertedRow(event)
                .map(OutboxRouter::recordOf)
                .map(record -> withContent(event, prefix + record.topic(), record))
                .orElse(null);
    }

    private static ProducerRecord<byte[], byte[]> recordOf(RawRow row) {
        try {
            return OutboxRow.of(row.columns()).toRecord(row.ownHeaders());
        } catch (MalformedRowException e) {
            throw new DataException(
                    "the outbox row %s cannot be sent: %s"
                            .formatted(row.columns().get("id"), e.getMessage()),
                    e);
        }
    }

    private static SourceRecord withContent(SourceRecord event, String topic, ProducerRecord<?, ?> content) {
        var headers = new ConnectHeaders();
        content.headers().forEach(header -> headers.addBytes(header.key(), header.value()));
        return event.newRecord(
                topic,
                null,
                OPTIONAL_BYTES_SCHEMA,
                content.key(),
                OPTIONAL_BYTES_SCHEMA,
                content.value(),
                event.timestamp(),
                headers);
    }

    private static byte @Nullable [] textOf(@Nullable Object value) {
        return value == null ? null : value.toString().getBytes(UTF_8);
    }

    @Override
    public String version() {
        return Objects.requireNonNullElse(OutboxRouter.class.getPackage().getImplementationVersion(), "unknown");
    }

    @Override
    public void close() {}
}
