package com.example.myproject.venue;

import static com.example.myproject.contracts.VenueMessages.COMMANDS;
import static com.example.myproject.contracts.VenueMessages.EVENTS;
import static com.example.myproject.contracts.VenueMessages.REPLIES;

import com.example.myproject.contracts.VenueMessages.Book;
import com.example.myproject.contracts.VenueMessages.Booked;
import com.example.myproject.contracts.VenueMessages.BookingChanged;
import com.example.myproject.contracts.VenueMessages.Cancel;
import com.example.myproject.contracts.VenueMessages.Cancelled;
import com.example.myproject.contracts.VenueMessages.Refused;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

/// Tests the service with a real database, relay and broker. The test simulates the saga.
@SpringBootTest(
        properties = {"highwater.database=under_test", "highwater.relay.user=relay", "highwater.relay.password=relay"})
@HighwaterTest(
        relay = true,
        topics = {COMMANDS, REPLIES, EVENTS})
@Tag("full")
class BookingIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("under_test");
    }

    private final UUID saga = UUID.randomUUID();
    private final UUID booking = UUID.randomUUID();

    @Test
    void aRepeatedStepTakesEffectOnceAndIsCompensated(EmbeddedBroker broker) {
        broker.send(COMMANDS, saga.toString(), new Book(saga, booking, 2));
        broker.send(COMMANDS, saga.toString(), new Book(saga, booking, 2));
        broker.send(COMMANDS, saga.toString(), new Cancel(saga));

        broker.published(REPLIES).awaitMessages(new Booked(booking), new Booked(booking), new Cancelled());
        broker.published(EVENTS).awaitMessages(new BookingChanged(booking, 2), new BookingChanged(booking, 0));
    }

    @Test
    void aRefusedStepChangesNothing(EmbeddedBroker broker) {
        broker.send(COMMANDS, saga.toString(), new Book(saga, booking, 21));

        broker.published(REPLIES).awaitMessages(new Refused("a booking must be new, and for at most 20"));
        broker.published(EVENTS).assertNone();
    }
}
