package io.highwater.outbox;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.schema.Tables;
import io.highwater.outbox.transaction.TransactionGuard;
import java.sql.Types;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// The outbox as a table of the service's own database, `outbox_event`.
public final class JdbcOutbox implements Outbox {
    private static final String INSERT = """
        INSERT INTO outbox_event
            (id, topic, message_key, type, source, subject, payload, traceparent, tracestate, correlation_id,
             causation_id%1$s)
        SELECT id::uuid, topic, message_key, type, :source, subject, payload, traceparent, tracestate, correlation_id,
            causation_id%1$s
        FROM unnest(:ids, :topics, :keys, :types, :subjects, :payloads, :traceparents, :tracestates, :correlationIds,
                :causationIds, :headers)
            AS message (id, topic, message_key, type, subject, payload, traceparent, tracestate, correlation_id,
                causation_id, headers)\
        """;

    /// The usual case. PostgreSQL takes half as long again to unnest arrays of one element.
    private static final String INSERT_ONE = """
        INSERT INTO outbox_event
            (id, topic, message_key, type, source, subject, payload, traceparent, tracestate, correlation_id,
             causation_id)
        VALUES (?::uuid, ?, ?, ?, ?, ?, ?::text, ?, ?, ?, ?)\
        """;

    private final JdbcClient jdbc;
    private final String insertOne;
    private final String insert;
    private final String insertWithHeaders;
    private final Consumer<String> requireTransaction;
    private final PayloadWriter payloads;
    private final TraceContext traces;
    private final String source;
    private final Clock clock;
    private final BatchWriter<Row> rows = new BatchWriter<>(this::insert);

    /// @param source the producer's name in every message, `/order-service`
    public JdbcOutbox(
            JdbcClient jdbc,
            Tables tables,
            TransactionGuard guard,
            PayloadWriter payloads,
            TraceContext traces,
            String source,
            Clock clock) {
        this(jdbc, tables, guard::require, payloads, traces, source, clock);
    }

    /// @deprecated Without a [TransactionGuard], a transaction of another data source passes, and so does one that is
    ///     just committed.
    @Deprecated
    public JdbcOutbox(JdbcClient jdbc, JsonMapper json, TraceContext traces, String source, Clock clock) {
        this(jdbc, Tables.DEFAULT, TransactionGuard::requireAny, new PayloadWriter(json, false), traces, source, clock);
    }

    private JdbcOutbox(
            JdbcClient jdbc,
            Tables tables,
            Consumer<String> requireTransaction,
            PayloadWriter payloads,
            TraceContext traces,
            String source,
            Clock clock) {
        this.jdbc = jdbc;
        this.insertOne = tables.in(INSERT_ONE);
        this.insert = tables.in(INSERT.formatted(""));
        this.insertWithHeaders = tables.in(INSERT.formatted(", headers"));
        this.requireTransaction = requireTransaction;
        this.payloads = payloads;
        this.traces = traces;
        this.source = source;
        this.clock = clock;
    }

    @Override
    public UUID append(OutboxMessage message) {
        var type = typeOf(message.payload().getClass());
        requireTransaction.accept(type + " was appended to the outbox");
        requireOrdinary(message.topic());
        var id = message.id() == null ? UuidV7.next(clock) : message.id();
        var trace = message.traceparent() == null ? traces.current() : new TraceContext.Headers(message.traceparent());
        rows.add(List.of(new Row(
                id.toString(),
                message.topic(),
                message.key(),
                type,
                message.subject() == null ? message.key() : message.subject(),
                payloads.write(message.payload(), type),
                trace.traceparent(),
                trace.tracestate(),
                correlationId(message),
                causationId(message),
                HeaderColumn.of(message.headers()))));
        return id;
    }

    private record Row(
            String id,
            String topic,
            String key,
            String type,
            String subject,
            String payload,
            @Nullable String traceparent,
            @Nullable String tracestate,
            @Nullable String correlationId,
            @Nullable String causationId,
            @Nullable String headers) {}

    private void insert(List<Row> messages) {
        if (messages.size() == 1 && messages.getFirst().headers() == null) {
            insertOne(messages.getFirst());
        } else {
            insertAll(messages);
        }
    }

    private void insertOne(Row row) {
        // For a null without a type, Spring would ask the driver for its metadata.
        var values = Stream.<@Nullable String>of(
                        row.id(),
                        row.topic(),
                        row.key(),
                        row.type(),
                        source,
                        row.subject(),
                        row.payload(),
                        row.traceparent(),
                        row.tracestate(),
                        row.correlationId(),
                        row.causationId())
                .map(value -> new SqlParameterValue(Types.VARCHAR, value));
        jdbc.sql(insertOne).params(values.toList()).update();
    }

    private void insertAll(List<Row> messages) {
        // A table that was made by hand needs the column only when a message has headers.
        jdbc.sql(messages.stream().anyMatch(row -> row.headers() != null) ? insertWithHeaders : insert)
                .param("source", source)
                .param("ids", column(messages, Row::id))
                .param("topics", column(messages, Row::topic))
                .param("keys", column(messages, Row::key))
                .param("types", column(messages, Row::type))
                .param("subjects", column(messages, Row::subject))
                .param("payloads", column(messages, Row::payload))
                .param("traceparents", column(messages, Row::traceparent))
                .param("tracestates", column(messages, Row::tracestate))
                .param("correlationIds", column(messages, Row::correlationId))
                .param("causationIds", column(messages, Row::causationId))
                .param("headers", column(messages, Row::headers))
                .update();
    }

    private static @Nullable String[] column(List<Row> messages, Function<Row, @Nullable String> value) {
        return messages.stream().map(value).toArray(String[]::new);
    }

    private static @Nullable String correlationId(OutboxMessage message) {
        return message.correlationId() != null
                ? message.correlationId()
                : CurrentMessage.get().map(Envelope::correlationId).orElse(null);
    }

    private static @Nullable String causationId(OutboxMessage message) {
        return message.causationId() != null
                ? message.causationId()
                : CurrentMessage.get().map(Envelope::id).orElse(null);
    }

    /// The table refuses other invalid names. These would pass, and end in the relay's quarantine.
    private static void requireOrdinary(String topic) {
        if (topic.startsWith("__") || topic.equals(".") || topic.equals("..")) {
            throw new IllegalArgumentException("no message may be sent to the topic " + topic);
        }
    }

    private static String typeOf(Class<?> payload) {
        return MessageTypes.of(payload)
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s lacks @%s".formatted(payload.getName(), MessageType.class.getSimpleName())));
    }
}
