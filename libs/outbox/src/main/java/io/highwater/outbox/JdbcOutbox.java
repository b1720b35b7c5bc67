package io.highwater.outbox;

import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.row.RowInserter;
import io.highwater.outbox.internal.scheduling.ScheduledMessageStore;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Placement;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import java.time.Clock;
import java.time.Instant;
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
    private final Placement placement;

    /// @param source the producer's name in every message, such as `/library`
    /// @throws io.highwater.outbox.schema.SetupException if two serializers have the same topic or class
    public JdbcOutbox(
            JdbcClient jdbc,
            Tables tables,
            ScheduledMessageStore scheduled,
            TransactionGuard guard,
            Placement placement,
            PayloadWriter payloads,
            List<OutboxSerializer> serializers,
            TraceContext traces,
            String source,
            Clock clock) {
        this.inserter = new RowInserter(jdbc, tables, source, placement.isPostgres());
        this.factory = new RowFactory(
                source, guard::require, new MessageEncoder(payloads, serializers), traces, clock, tables.tenant());
        this.scheduled = scheduled;
        this.placement = placement;
    }

    @Override
    public UUID append(OutboxMessage message) {
        var row = failingTransaction(() -> factory.rowOf(message));
        if (!CurrentMessage.isReplayed()) {
            placement.awaitDatabase();
            inserter.insert(row).ifPresent(place -> undoingWrite(() -> placement.requirePublished(place)));
        }
        return UUID.fromString(row.id());
    }

    @Override
    public ScheduleResult append(OutboxMessage message, Schedule schedule) {
        var row = failingTransaction(() -> factory.rowOf(message, schedule));
        if (CurrentMessage.isReplayed()) {
            return new ScheduleResult(
                    UUID.fromString(row.id()), schedule.dueAt(factory.clock().instant()), CancelResult.NOT_FOUND);
        }
        placement.awaitDatabase();
        if (schedule.name() == null && isDue(schedule, factory.clock().instant())) {
            var now = scheduled.now();
            if (isDue(schedule, now)) { // Nothing can refer to it, so it needs no row among the waiting messages.
                inserter.insert(row).ifPresent(this::requireScheduledPlace);
                return new ScheduleResult(UUID.fromString(row.id()), now, CancelResult.NOT_FOUND);
            }
        }
        return scheduled.save(row, factory.source(), schedule, this::requireScheduledPlace);
    }

    private void requireScheduledPlace(String place) {
        undoingWrite(() -> {
            placement.requirePolled(place, "scheduled message");
            placement.requirePublished(place);
        });
    }

    private static boolean isDue(Schedule schedule, Instant now) {
        return !schedule.dueAt(now).isAfter(now);
    }

    @Override
    public CancelResult cancel(String name) {
        factory.requireTransaction().accept("a scheduled message was cancelled");
        Objects.requireNonNull(name, "the name is null");
        placement.awaitDatabase();
        return CurrentMessage.isReplayed() ? CancelResult.NOT_FOUND : scheduled.cancel(name);
    }

    @Override
    public void validate(OutboxMessage message) {
        factory.encoder().validate(message);
    }

    RowFactory factory() {
        return factory;
    }

    /// Aborts the transaction if a row that it has written is refused, even if the caller catches the exception.
    private void undoingWrite(Runnable check) {
        try {
            check.run();
        } catch (RuntimeException refusal) {
            inserter.abortTransaction(String.valueOf(refusal.getMessage()));
            throw refusal;
        }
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
