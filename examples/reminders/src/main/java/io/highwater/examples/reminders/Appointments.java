package io.highwater.examples.reminders;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.CancelResult;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Keeps each appointment consistent with its reminder, by changing both in one transaction.
@Service
class Appointments {
    private static final String SAVE = """
        INSERT INTO appointment (id, starts_at) VALUES (?, ?)
        ON CONFLICT (id) DO UPDATE SET starts_at = excluded.starts_at WHERE appointment.starts_at <> excluded.starts_at\
        """;

    private final JdbcClient database;
    private final Outbox outbox;

    Appointments(JdbcClient database, Outbox outbox) {
        this.database = database;
        this.outbox = outbox;
    }

    /// Books an appointment, or moves it. A repeated request changes nothing, so it sends no second reminder.
    @Transactional
    public void book(String id, Instant start) {
        if (database.sql(SAVE).params(id, Timestamp.from(start)).update() == 0) {
            return;
        }
        var scheduled = outbox.append(
                OutboxMessage.of("reminders", id, new ReminderDue(id, start)),
                Schedule.at(start.minus(Duration.ofDays(1))).withName("reminder/" + id));
        if (scheduled.previous() == CancelResult.TOO_LATE) {
            database.sql("UPDATE appointment SET was_reminded = true WHERE id = ?")
                    .param(id)
                    .update();
        }
    }

    /// Cancels an appointment. Publishes [ReminderWithdrawn] if a reminder has already been sent.
    @Transactional
    public void callOff(String id) {
        database.sql("DELETE FROM appointment WHERE id = ? RETURNING was_reminded")
                .param(id)
                .query(Boolean.class)
                .optional()
                .ifPresent(wasReminded -> cancelReminder(id, wasReminded));
    }

    private void cancelReminder(String id, boolean wasReminded) {
        if (outbox.cancel("reminder/" + id) == CancelResult.TOO_LATE || wasReminded) {
            outbox.append("reminders", id, new ReminderWithdrawn(id));
        }
    }

    @MessageType("ReminderDue.v1")
    record ReminderDue(String appointment, Instant start) {}

    @MessageType("ReminderWithdrawn.v1")
    record ReminderWithdrawn(String appointment) {}
}
