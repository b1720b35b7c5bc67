package io.highwater.outbox.internal.scheduling;

import static io.highwater.outbox.internal.scheduling.ScheduledMessageStore.timestampOf;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.ADVANCED;
import static io.highwater.outbox.internal.scheduling.ScheduledMessageTable.END;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.scheduling.Recurrence;
import io.highwater.outbox.scheduling.ScheduleQuery;
import io.highwater.outbox.scheduling.ScheduleRefusedException;
import io.highwater.outbox.scheduling.ScheduleRequest;
import io.highwater.outbox.scheduling.ScheduledMessage;
import io.highwater.outbox.scheduling.ScheduledMessages;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Carries out an operator's actions, each under the lock of its row.
///
/// Thread-safety: any thread.
final class JdbcScheduledMessages implements ScheduledMessages {
    private static final Logger LOG = LoggerFactory.getLogger(JdbcScheduledMessages.class);

    private static final String AUDIT = """
        SELECT taken_at, action, row_id AS id, label AS message, operator, reason
        FROM outbox_scheduled_action /*[WHERE tenant = :tenant]*/ ORDER BY taken_at DESC LIMIT 20\
        """;

    private final ScheduledMessageTable table;
    private final DeclaredSchedules declared;
    private final ScheduledMessageQueries queries;
    private final TransactionGuard guard;
    private final TransactionOperations ownTransactions;

    JdbcScheduledMessages(
            ScheduledMessageTable table,
            DeclaredSchedules declared,
            TransactionGuard guard,
            TransactionOperations ownTransactions) {
        this.table = table;
        this.declared = declared;
        this.queries = new ScheduledMessageQueries(table, declared);
        this.guard = guard;
        this.ownTransactions = ownTransactions;
    }

    @Override
    public Page list(ScheduleQuery query) {
        return isPresent() ? queries.list(query) : new Page(List.of(), null);
    }

    @Override
    public Optional<ScheduledMessage> find(long id) {
        return isPresent() ? queries.find("row_id = :value", id) : Optional.empty();
    }

    @Override
    public Optional<ScheduledMessage> find(String name) {
        return isPresent() ? queries.find("name = :value", name) : Optional.empty();
    }

    @Override
    public List<AuditEntry> audit() {
        return isPresent()
                ? table.sql(AUDIT)
                        .query((row, _) -> new AuditEntry(
                                row.getObject("taken_at", OffsetDateTime.class).toInstant(),
                                row.getString("action"),
                                row.getLong("id"),
                                row.getString("message"),
                                row.getString("operator"),
                                row.getString("reason")))
                        .list()
                : List.of();
    }

    @Override
    public void pause(long id, ScheduleRequest request) {
        act("PAUSE", id, request, _ -> set("state = 'PAUSED', retry_at = NULL", id));
    }

    @Override
    public void resume(long id, ScheduleRequest request) {
        act("RESUME", id, request, message -> {
            if (message.recurrence() == null) {
                set("state = 'WAITING'", id);
            } else {
                resumeAfterNow(message, Recurrence.parse(message.recurrence()));
            }
        });
    }

    private void resumeAfterNow(ScheduledMessage message, Recurrence recurrence) {
        var now = table.sql(
                        "SELECT clock_timestamp() + " + ADVANCED + " FROM outbox_scheduled_message WHERE row_id = ?")
                .param(message.id())
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
        var next = message.dueAt().isAfter(now) ? message.dueAt() : recurrence.next(message.dueAt(), now);
        table.sql("""
            UPDATE outbox_scheduled_message SET state = 'RECURRING', due_at = ?::timestamptz - %s
            WHERE row_id = ? AND state = 'PAUSED'\
            """.formatted(ADVANCED))
                .param(timestampOf(next))
                .param(message.id())
                .update();
    }

    @Override
    public void sendNow(long id, ScheduleRequest request) {
        act("SEND_NOW", id, request, message -> {
            if (message.recurrence() == null) {
                set("state = 'WAITING', due_at = least(due_at, now())", id);
                new DueMessageMover(table).moveAtOnce(id);
            } else {
                new OccurrenceMover(table, declared, table::now).sendExtra(id);
            }
        });
    }

    @Override
    public void cancel(long id, ScheduleRequest request) {
        act("CANCEL", id, request, message -> {
            declared.requireUndeclared(message.name());
            set("state = 'CANCELLED', " + END, id);
        });
    }

    /// Whether there is a table. An outdated one is an error, because it may hold messages.
    private boolean isPresent() {
        if (table.isCurrent()) {
            return true;
        }
        table.validate();
        return false;
    }

    private void set(String assignments, long id) {
        table.sql("UPDATE outbox_scheduled_message SET " + assignments + " WHERE row_id = ?")
                .param(id)
                .update();
    }

    private void act(String action, long id, ScheduleRequest request, Consumer<ScheduledMessage> change) {
        // A second transaction manager cannot join a transaction of JPA's, so it is used only outside of any.
        var transactions = TransactionSynchronizationManager.isActualTransactionActive()
                ? TransactionOperations.withoutTransaction()
                : ownTransactions;
        transactions.executeWithoutResult(_ -> {
            guard.require("a scheduled message was changed");
            table.use();
            var locked = queries.find("row_id = :value FOR UPDATE", id);
            if (!CurrentMessage.isReplayed() && !isRepeated(action, id, request)) {
                var message = locked.orElseThrow(() -> new ScheduleRefusedException(
                        "No message with the id %s waits. It may have been sent or cancelled.".formatted(id)));
                change.accept(message);
                record(action, message, request);
            }
        });
    }

    private boolean isRepeated(String action, long id, ScheduleRequest request) {
        var isSame = table.sql("SELECT action = ? AND row_id = ? FROM outbox_scheduled_action WHERE request_id = ?")
                .params(action, id, request.id())
                .query(Boolean.class)
                .optional();
        if (!isSame.orElse(true)) {
            throw new ScheduleRefusedException("The request %s was another action.".formatted(request.id()));
        }
        return isSame.isPresent();
    }

    private void record(String action, ScheduledMessage message, ScheduleRequest request) {
        var label = Objects.requireNonNullElse(message.name(), message.type());
        table.sql("""
            INSERT INTO outbox_scheduled_action (request_id, action, row_id, label, operator, reason /*[, tenant]*/)
            VALUES (:request, :action, :id, :label, :operator, :reason /*[, :tenant]*/)\
            """)
                .param("request", request.id())
                .param("action", action)
                .param("id", message.id())
                .param("label", label)
                .param("operator", request.operator())
                .param("reason", request.reason())
                .update();
        AfterCommit.run(() -> LOG.info(
                "{} of the scheduled message {} (id {}), by {}: {}",
                action,
                LogText.of(label),
                message.id(),
                LogText.of(request.operator()),
                LogText.of(request.reason())));
    }
}
