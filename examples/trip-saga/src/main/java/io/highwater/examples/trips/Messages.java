package io.highwater.examples.trips;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The commands and replies between the agency and its partners.
final class Messages {
    static final String COMMANDS = "trip_commands";
    static final String REPLIES = "trip_replies";

    private Messages() {}

    /// @param item `flight`, `hotel` or `car`
    @MessageType("Book.v1")
    record Book(UUID sagaId, String trip, String item, String destination) {}

    /// Command to cancel this saga's booking of an item, even if the booking has not arrived yet.
    @MessageType("Cancel.v1")
    record Cancel(UUID sagaId, String item) {}

    @MessageType("CancelHotel.v1")
    record CancelHotel(UUID sagaId, UUID number) {}

    @MessageType("Charge.v1")
    record Charge(UUID sagaId, long cents) {}

    @MessageType("Approved.v1")
    record Approved() {}

    @MessageType("Denied.v1")
    record Denied() {}

    /// A participant's reply. The record key and the causation id identify its saga and its step.
    sealed interface Reply {}

    @MessageType("Booked.v1")
    record Booked(UUID number) implements Reply {}

    @MessageType("SoldOut.v1")
    record SoldOut(String item) implements Reply {}

    @MessageType("Cancelled.v1")
    record Cancelled() implements Reply {}

    @MessageType("Charged.v1")
    record Charged() implements Reply {}

    @MessageType("Declined.v1")
    record Declined(String why) implements Reply {}
}
