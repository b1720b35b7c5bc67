package io.highwater.examples.tenants;

import io.highwater.outbox.consume.ResetHandler;
import io.highwater.outbox.participant.SagaSteps;
import java.util.List;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// The listeners, which run as the clinic of each message.
@Component
class VisitListeners {
    private final Notes notes;
    private final SagaSteps steps;

    VisitListeners(Notes notes, SagaSteps steps) {
        this.notes = notes;
        this.steps = steps;
    }

    @KafkaListener(groupId = "rooms", topics = "room_commands")
    void reserve(Visit.ReserveRoom command) {
        steps.executeOnce(command.sagaId(), "reserve-room", Visit.RoomReserved.class, () -> {
            notes.save(new Note(command.visit(), "reserved"));
            return new Visit.RoomReserved(command.visit());
        });
    }

    @KafkaListener(groupId = "reminders", topics = "visit_reminders")
    void remind(Visit.ReminderDue due) {
        notes.save(new Note(due.visit(), "reminded"));
    }

    /// Builds a read model. All messages of a list have the same clinic.
    @KafkaListener(groupId = "agenda", topics = "visits")
    void list(List<Visit.Booked> bookings) {
        bookings.forEach(booked -> notes.save(new Note(booked.visit(), "listed")));
    }

    /// Is called once as each clinic.
    @ResetHandler(groupId = "agenda")
    void clearAgenda() {
        notes.deleteByWhat("listed");
    }
}
