package io.highwater.relay.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maps a change event of an outbox table to the record that consumers see: CloudEvents 1.0 in binary mode.
/// It trusts nothing: whatever stands in the row, the answer is a mapping and never an exception.
public final class OutboxEventRouter {
    /// Kafka's rule for topic names; `.` and `..` and names of internal topics are refused besides.
    private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,249}");

    private static final String INTERNAL_TOPIC_PREFIX = "__";

    private static final Logger LOG = LoggerFactory.getLogger(OutboxEventRouter.class);

    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final Predicate<OutboxRow> isSent;

    /// @param isSent whether a row that a snapshot has read is in its topic already
    public OutboxEventRouter(Predicate<OutboxRow> isSent) {
        this.isSent = isSent;
    }

    /// Decides what becomes of one change event.
    public RoutingResult route(SourceRecord event) {
        if (!(event.value() instanceof Struct change) || !isInsert(change)) {
            return new RoutingResult.Skip();
        }
        if (!(change.get("after") instanceof Struct after)) {
            return new RoutingResult.Skip();
        }
        var columns = textColumns(after);
        var mapping = route(columns, ownHeaders(columns, after.schema()));
        return "r".equals(change.get("op"))
                        && mapping instanceof RoutingResult.Forward(var row, var _)
                        && isSent.test(row)
                ? new RoutingResult.Skip()
                : mapping;
    }

    /// Decides whether a row can be sent: the answer is never [RoutingResult.Skip].
    ///
    /// @param columns those that hold text, by name
    public static RoutingResult route(Map<String, String> columns) {
        var own = HeaderColumn.parse(columns.getOrDefault("headers", "{}"));
        if (own.isEmpty()) {
            LOG.warn("a row's column headers is left out: it holds no JSON object of headers");
        }
        return route(columns, own.orElse(Map.of()));
    }

    private static RoutingResult route(Map<String, String> columns, Map<String, byte[]> ownHeaders) {
        try {
            var row = read(columns);
            return new RoutingResult.Forward(row, toRecord(row, ownHeaders));
        } catch (MalformedRow malformed) {
            return new RoutingResult.Refuse(new QuarantineCause(malformed.reason, malformed.detail, columns));
        }
    }

    /// Created while streaming, or read by a snapshot.
    private static boolean isInsert(Struct change) {
        if (change.schema().field("op") == null || change.schema().field("after") == null) {
            return false;
        }
        return change.get("op") instanceof String op && (op.equals("c") || op.equals("r"));
    }

    private static Map<String, String> textColumns(Struct row) {
        var columns = new LinkedHashMap<String, String>();
        for (var field : row.schema().fields()) {
            if (row.get(field) instanceof String text) {
                columns.put(field.name(), text);
            }
        }
        return columns;
    }

    /// Other data in that column is removed from `columns`, so that a redrive from the quarantine does not send it.
    private Map<String, byte[]> ownHeaders(Map<String, String> columns, Schema table) {
        var value = columns.get("headers");
        if (value == null) {
            return Map.of();
        }
        var own = HeaderColumn.parse(value, table.field("headers").schema());
        if (own.isPresent()) {
            return own.get();
        }
        columns.remove("headers");
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "rows are sent without their column headers where it is not of type text, has its default,"
                            + " or holds no JSON object of headers: {}",
                    table.name());
        }
        return Map.of();
    }

    private static OutboxRow read(Map<String, String> columns) throws MalformedRow {
        return new OutboxRow(
                required(columns, "id"),
                topic(required(columns, "topic")),
                required(columns, "message_key"),
                required(columns, "type"),
                required(columns, "source"),
                columns.get("subject"),
                required(columns, "payload"),
                timestamp(required(columns, "created_at")),
                columns.get("traceparent"),
                columns.get("tracestate"),
                columns.get("correlation_id"),
                columns.get("causation_id"),
                columns.get("headers"));
    }

    private static String required(Map<String, String> columns, String name) throws MalformedRow {
        var value = columns.get(name);
        if (value == null || value.isEmpty()) {
            throw new MalformedRow(
                    QuarantineCause.Reason.MALFORMED_ROW, "column %s is missing or empty".formatted(name));
        }
        return value;
    }

    private static String topic(String name) throws MalformedRow {
        var legal = TOPIC.matcher(name).matches() && !name.equals(".") && !name.equals("..");
        if (!legal || name.startsWith(INTERNAL_TOPIC_PREFIX)) {
            throw new MalformedRow(
                    QuarantineCause.Reason.INVALID_TOPIC, "not a topic that a row may be sent to: " + abbreviate(name));
        }
        return name;
    }

    private static Instant timestamp(String value) throws MalformedRow {
        try {
            var instant = OffsetDateTime.parse(value)
                    .withOffsetSameInstant(ZoneOffset.UTC)
                    .toInstant();
            if (instant.toEpochMilli() >= 0) {
                return instant;
            }
        } catch (DateTimeException | ArithmeticException _) {
            // Falls through: `infinity` and years beyond what a record's timestamp can say end here.
        }
        throw new MalformedRow(
                QuarantineCause.Reason.MALFORMED_ROW, "created_at is not a usable time: " + abbreviate(value));
    }

    private static String abbreviate(String value) {
        return value.length() <= 80 ? value : value.substring(0, 80) + "…";
    }

    private static ProducerRecord<byte[], byte[]> toRecord(OutboxRow row, Map<String, byte[]> ownHeaders) {
        var timestamp = row.created().toEpochMilli();
        var record = new ProducerRecord<>(
                row.topic(),
                null,
                timestamp,
                row.key().getBytes(UTF_8),
                row.payload().getBytes(UTF_8));
        var headers = record.headers();
        add(headers, "ce_specversion", "1.0");
        add(headers, "ce_id", row.id());
        add(headers, "ce_type", row.type());
        add(headers, "ce_source", row.source());
        add(headers, "ce_subject", row.subject());
        add(headers, "ce_time", row.created().toString());
        add(headers, "content-type", "application/json");
        add(headers, "ce_correlationid", row.correlationId());
        add(headers, "ce_causationid", row.causationId());
        add(headers, "traceparent", row.traceparent());
        add(headers, "tracestate", row.tracestate());
        if (!ownHeaders.isEmpty()) {
            addOwn(headers, ownHeaders);
        }
        return record;
    }

    /// The application's headers replace none of the relay's.
    private static void addOwn(Headers headers, Map<String, byte[]> own) {
        headers.forEach(header -> own.remove(header.key()));
        own.forEach(headers::add);
    }

    private static void add(Headers headers, String name, @Nullable String value) {
        if (value != null) {
            headers.add(name, value.getBytes(UTF_8));
        }
    }

    /// Leaves the reading of a row at its first fault; never leaves this class.
    private static final class MalformedRow extends Exception {
        private final QuarantineCause.Reason reason;
        private final String detail;

        private MalformedRow(QuarantineCause.Reason reason, String detail) {
            super(detail, null, false, false);
            this.reason = reason;
            this.detail = detail;
        }
    }
}
