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

/// Keeps each appointment and its reminder in step, by changing both in one transaction.
@Service
class Appointments {
    private final JdbcClient database;
    private final Outbox outbox;

    Appointments(JdbcClient database, Outbox outbox) {
        this.database = database;
        this.outbox = outbox;
    }

    /// Books an appointment, or moves it.
    @Transactional
    public void book(String id, Instant start) {
        database.sql(
                        "INSERT INTO appointment VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET starts_at = excluded.starts_at")
                .params(id, Timestamp.from(start))
                .update();
        outbox.append(
                OutboxMessage.of("reminders", id, new ReminderDue(id, start)),
                Schedule.at(start.minus(Duration.ofDays(1))).withName("reminder/" + id));
    }

    /// Whoever has been reminded of the appointment is told that it is off.
    @Transactional
    public void callOff(String id) {
        var existed =
                database.sql("DELETE FROM appointment WHERE id = ?").param(id).update() > 0;
        if (existed && outbox.cancel("reminder/" + id) == CancelResult.TOO_LATE) {
            outbox.append("reminders", id, new ReminderWithdrawn(id));
        }
    }

    @MessageType("ReminderDue.v1")
    record ReminderDue(String appointment, Instant start) {}

    @MessageType("ReminderWithdrawn.v1")
    record ReminderWithdrawn(String appointment) {}
}
