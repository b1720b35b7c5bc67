package io.highwater.outbox;

import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.row.RowInserter;
import io.highwater.outbox.internal.scheduling.ScheduledMessageStore;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// An [Outbox] backed by the table `outbox_event` in the service's own database.
public final class JdbcOutbox implements Outbox {
    private final RowFactory factory;
    private final RowInserter inserter;
    private final ScheduledMessageStore scheduled;

    /// @param source the producer's name in every message, such as `/order-service`
    /// @throws io.highwater.outbox.schema.SetupException if two serializers have the same topic or class
    public JdbcOutbox(
            JdbcClient jdbc,
            Tables tables,
            ScheduledMessageStore scheduled,
            TransactionGuard guard,
            PayloadWriter payloads,
            List<OutboxSerializer> serializers,
            TraceContext traces,
            String source,
            Clock clock) {
        this.inserter = new RowInserter(jdbc, tables, source);
        this.factory = new RowFactory(source, guard::require, new MessageEncoder(payloads, serializers), traces, clock);
        this.scheduled = scheduled;
    }

    @Override
    public UUID append(OutboxMessage message) {
        var row = failingTransaction(() -> factory.rowOf(message));
        if (!CurrentMessage.isReplayed()) {
            inserter.insert(row);
        }
        return UUID.fromString(row.id());
    }

    @Override
    public ScheduleResult append(OutboxMessage message, Schedule schedule) {
        var row = failingTransaction(() -> factory.rowOf(message, schedule));
        return CurrentMessage.isReplayed()
                ? new ScheduleResult(
                        UUID.fromString(row.id()),
                        schedule.dueAt(factory.clock().instant()),
                        CancelResult.NOT_FOUND)
                : scheduled.save(row, factory.source(), schedule);
    }

    @Override
    public CancelResult cancel(String name) {
        factory.requireTransaction().accept("a scheduled message was cancelled");
        Objects.requireNonNull(name, "the name is null");
        return CurrentMessage.isReplayed() ? CancelResult.NOT_FOUND : scheduled.cancel(name);
    }

    @Override
    public void validate(OutboxMessage message) {
        factory.encoder().validate(message);
    }

    RowFactory factory() {
        return factory;
    }

    /// Aborts the transaction if the message is refused, even if the caller catches the exception. Otherwise a `catch`
    /// meant for a duplicate key would commit a change without its message.
    private Row failingTransaction(Supplier<Row> checkedRow) {
        try {
            return checkedRow.get();
        } catch (DataIntegrityViolationException refusal) {
            inserter.abortTransaction(String.valueOf(refusal.getMessage()));
            throw refusal;
        }
    }
}
