package com.example.courier;

import static com.example.courier.booking.Messages.COMMANDS;
import static com.example.courier.booking.Messages.EVENTS;
import static io.highwater.contracts.Topics.ORDERS_EVENTS;
import static io.highwater.contracts.Topics.SAGA_REPLIES;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.courier.booking.Booking.State;
import com.example.courier.booking.Messages.Book;
import com.example.courier.booking.Messages.Booked;
import com.example.courier.booking.Messages.BookingChanged;
import com.example.courier.booking.Messages.Cancel;
import com.example.courier.booking.Messages.Cancelled;
import com.example.courier.booking.Messages.Refused;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

/// Tests the service with a real database, relay and broker. The test simulates the shop and the saga.
@SpringBootTest(
        properties = {"highwater.database=under_test", "highwater.relay.user=relay", "highwater.relay.password=relay"})
@HighwaterTest(
        relay = true,
        topics = {ORDERS_EVENTS, SAGA_REPLIES, COMMANDS, EVENTS})
@Tag("full")
class BookingIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("under_test");
    }

    private final UUID saga = UUID.randomUUID();
    private final UUID order = UUID.randomUUID();

    @Test
    void aShippedOrderCompletesItsBooking(EmbeddedBroker broker, WebApplicationContext context) {
        broker.send(ORDERS_EVENTS, "alice", new OrderShipped(order, "alice", "HW1", Instant.EPOCH));

        broker.published(EVENTS).awaitMessages(new BookingChanged(order, State.COMPLETED));
        var rest = MockMvcTester.from(context);
        assertThat(rest.get().uri("/bookings/" + order)).bodyText().contains("COMPLETED");
        assertThat(rest.get().uri("/bookings")).bodyText().contains(order.toString());
    }

    @Test
    void aRepeatedStepTakesEffectOnceAndIsCompensated(EmbeddedBroker broker) {
        broker.send(COMMANDS, saga.toString(), new Book(saga, order, 2));
        broker.send(COMMANDS, saga.toString(), new Book(saga, order, 2));
        broker.send(COMMANDS, saga.toString(), new Cancel(saga, order));

        broker.published(SAGA_REPLIES).awaitMessages(new Booked(order), new Booked(order), new Cancelled(order));
        broker.published(EVENTS)
                .awaitMessages(new BookingChanged(order, State.BOOKED), new BookingChanged(order, State.CANCELLED));
    }

    @Test
    void aRefusedStepLeavesNothingToCompensate(EmbeddedBroker broker) {
        broker.send(COMMANDS, saga.toString(), new Book(saga, order, 21));
        broker.send(COMMANDS, saga.toString(), new Cancel(saga, order));

        broker.published(SAGA_REPLIES)
                .awaitMessages(new Refused(order, "a booking has at most 20 pieces"), new Cancelled(order));
        broker.published(EVENTS).assertNone();
    }
}
