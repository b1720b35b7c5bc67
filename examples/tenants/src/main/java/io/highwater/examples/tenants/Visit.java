package io.highwater.examples.tenants;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// A patient's visit, and the messages about it. None names the clinic, because the libraries carry that.
record Visit(String id, String address) {
    @MessageType("VisitBooked.v1")
    record Booked(Visit visit) {}

    @MessageType("VisitReminderDue.v1")
    record ReminderDue(Visit visit) {}

    @MessageType("ReserveRoom.v1")
    record ReserveRoom(UUID sagaId, Visit visit) {}

    @MessageType("RoomReserved.v1")
    record RoomReserved(Visit visit) {}

    @MessageType("VisitConfirmed.v1")
    record Confirmed() {}
}
