package io.highwater.examples.tenants;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.erasure.ErasureReport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Books and erases the current clinic's visits.
@Service
class Visits {
    private final Notes notes;
    private final Outbox outbox;
    private final Erasure erasure;

    Visits(Notes notes, Outbox outbox, Erasure erasure) {
        this.notes = notes;
        this.outbox = outbox;
        this.erasure = erasure;
    }

    /// Books a visit once. Its id and that of its message need only be unique within the clinic.
    @Transactional
    void book(Visit visit, Duration untilReminder) {
        if (!notes.existsByVisit(visit.id())) {
            notes.save(new Note(visit, "booked"));
            outbox.append(OutboxMessage.of("visits", visit.id(), new Visit.Booked(visit))
                    .withId(UUID.nameUUIDFromBytes(visit.id().getBytes(StandardCharsets.UTF_8))));
            outbox.append(
                    OutboxMessage.of("visit_reminders", visit.id(), new Visit.ReminderDue(visit)),
                    Schedule.after(untilReminder).withName("remind-" + visit.id()));
        }
    }

    ErasureReport erase(String visitId) {
        var report = erasure.erase(visitId);
        notes.deleteByVisit(visitId);
        return report;
    }
}
