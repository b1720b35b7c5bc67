package io.highwater.outbox;

import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.row.RowInserter;
import io.highwater.outbox.schema.Tables;
import io.highwater.outbox.transaction.TransactionGuard;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// The outbox as a table of the service's own database, `outbox_event`.
public final class JdbcOutbox implements Outbox {
    private final Consumer<String> requireTransaction;
    private final MessageEncoder encoder;
    private final TraceContext traces;
    private final Clock clock;
    private final BatchWriter<Row> rows;
    private final MessageScheduler scheduler;
    private final boolean isScheduling;

    /// A refusal fails the transaction when its row would have been written, even if the caller has caught it.
    /// Otherwise a `catch` that is meant for a duplicate key would commit a change without its message.
    private final BatchWriter<DataIntegrityViolationException> refusals;

    /// @param source the producer's name in every message, `/order-service`
    /// @throws io.highwater.outbox.schema.SetupException if two serializers are for the same topic or class
    public JdbcOutbox(
            JdbcClient jdbc,
            Tables tables,
            TransactionGuard guard,
            PayloadWriter payloads,
            List<OutboxSerializer> serializers,
            TraceContext traces,
            String source,
            Clock clock) {
        this(jdbc, tables, source, guard::require, new MessageEncoder(payloads, serializers), traces, clock);
    }

    /// Without serializers.
    public JdbcOutbox(
            JdbcClient jdbc,
            Tables tables,
            TransactionGuard guard,
            PayloadWriter payloads,
            TraceContext traces,
            String source,
            Clock clock) {
        this(jdbc, tables, guard, payloads, List.of(), traces, source, clock);
    }

    /// @deprecated Without a [TransactionGuard], a transaction of another data source passes, and so does one that is
    ///     just committed.
    @Deprecated
    public JdbcOutbox(JdbcClient jdbc, JsonMapper json, TraceContext traces, String source, Clock clock) {
        this(
                jdbc,
                Tables.DEFAULT,
                source,
                TransactionGuard::requireAny,
                new MessageEncoder(new PayloadWriter(json, false), List.of()),
                traces,
                clock);
    }

    private JdbcOutbox(
            JdbcClient jdbc,
            Tables tables,
            String source,
            Consumer<String> requireTransaction,
            MessageEncoder encoder,
            TraceContext traces,
            Clock clock) {
        var inserter = new RowInserter(jdbc, tables, source);
        this.requireTransaction = requireTransaction;
        this.encoder = encoder;
        this.traces = traces;
        this.clock = clock;
        this.rows = new BatchWriter<>(inserter::insert);
        this.refusals = new BatchWriter<>(refused -> {
            inserter.abortTransaction();
            throw refused.getFirst();
        });
        this.scheduler = new MessageScheduler(jdbc, tables, source);
        this.isScheduling = false;
    }

    private JdbcOutbox(JdbcOutbox original, boolean isScheduling) {
        this.requireTransaction = original.requireTransaction;
        this.encoder = original.encoder;
        this.traces = original.traces;
        this.clock = original.clock;
        this.rows = original.rows;
        this.refusals = original.refusals;
        this.scheduler = original.scheduler;
        this.isScheduling = isScheduling;
    }

    /// A copy that also takes messages with a [Schedule], for an application that builds its outbox itself. It still
    /// needs `highwater.outbox.scheduling.enabled=true`, which adds their table and sends them.
    public JdbcOutbox withScheduling() {
        return new JdbcOutbox(this, true);
    }

    @Override
    public UUID append(OutboxMessage message) {
        var type = admit(message);
        var id = idOf(message);
        rows.add(List.of(failingTransaction(() -> rowOf(id, message, type))));
        return id;
    }

    @Override
    public ScheduleResult append(OutboxMessage message, Schedule schedule) {
        requireScheduling();
        var type = admit(message);
        var row = failingTransaction(() -> {
            MessageScheduler.requireWithinLimits(schedule);
            return rowOf(idOf(message), message, type);
        });
        return scheduler.schedule(row, schedule, rows);
    }

    @Override
    public CancelResult cancel(String name) {
        requireScheduling();
        requireTransaction.accept("a scheduled message was cancelled");
        return scheduler.cancel(Objects.requireNonNull(name, "the name is null"));
    }

    private void requireScheduling() {
        if (!isScheduling) {
            throw new IllegalStateException("this outbox takes no scheduled messages: set"
                    + " highwater.outbox.scheduling.enabled=true,"
                    + " and call withScheduling() on a JdbcOutbox of your own");
        }
    }

    /// Checks the transaction and the topic, and returns the message's type.
    private String admit(OutboxMessage message) {
        var type = encoder.typeOf(message);
        requireTransaction.accept(type + " was appended to the outbox");
        requireOrdinary(message.topic());
        return type;
    }

    private UUID idOf(OutboxMessage message) {
        return message.id() == null ? UuidV7.next(clock) : message.id();
    }

    private Row failingTransaction(Supplier<Row> checkedRow) {
        try {
            return checkedRow.get();
        } catch (DataIntegrityViolationException refusal) {
            refusals.add(List.of(refusal));
            throw refusal;
        }
    }

    private Row rowOf(UUID id, OutboxMessage message, String type) {
        var encoded = encoder.encode(message, type);
        var trace = message.traceparent() == null ? traces.current() : new TraceContext.Headers(message.traceparent());
        return new Row(
                id.toString(),
                encoded.content(),
                encoded.type(),
                message.subject() == null ? message.key() : message.subject(),
                trace.traceparent(),
                trace.tracestate(),
                correlationId(message),
                causationId(message),
                encoded.headers());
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
}
