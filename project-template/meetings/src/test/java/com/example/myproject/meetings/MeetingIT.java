package com.example.myproject.meetings;

import static com.example.myproject.contracts.MeetingsMessages.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.myproject.contracts.MeetingsMessages.MeetingChanged;
import com.example.myproject.contracts.MeetingsMessages.State;
import com.example.myproject.contracts.VenueMessages;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

/// Tests the service with a real database, relay and broker. The test simulates the venue service.
@SpringBootTest(
        properties = {"highwater.database=under_test", "highwater.relay.user=relay", "highwater.relay.password=relay"})
@HighwaterTest(
        relay = true,
        topics = {EVENTS, VenueMessages.COMMANDS, VenueMessages.REPLIES})
@Tag("full")
class MeetingIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("under_test");
    }

    private final String key = UUID.randomUUID().toString();
    private final EmbeddedBroker broker;
    private final MockMvcTester rest;

    MeetingIT(EmbeddedBroker broker, WebApplicationContext context) {
        this.broker = broker;
        this.rest = MockMvcTester.from(context);
    }

    @Test
    void aMeetingWithAVenueIsConfirmed() {
        var command = requestMeeting();

        broker.send(VenueMessages.REPLIES, command.sagaId().toString(), new VenueMessages.Booked(command.bookingId()));

        awaitState(command.bookingId(), State.CONFIRMED);
    }

    @Test
    void aMeetingThatTheVenueRefusesIsCalledOff() {
        var command = requestMeeting();

        broker.send(VenueMessages.REPLIES, command.sagaId().toString(), new VenueMessages.Refused("it is closed"));

        awaitState(command.bookingId(), State.CALLED_OFF);
    }

    @Test
    void aRepeatedRequestCanWaitForTheFirstOnesSaga() {
        var command = requestMeeting();

        broker.send(VenueMessages.REPLIES, command.sagaId().toString(), new VenueMessages.Booked(command.bookingId()));

        assertThat(request().header("Prefer", "wait=60"))
                .hasStatus(201)
                .bodyText()
                .contains(command.bookingId().toString(), State.CONFIRMED.name());
    }

    private MockMvcTester.MockMvcRequestBuilder request() {
        return rest.post()
                .uri("/meetings")
                .header("Idempotency-Key", key)
                .contentType("application/json")
                .content("{\"title\": \"Planning\", \"seats\": 8}");
    }

    /// Requests a meeting and returns the saga's first command. The saga repeats it if the reply is slow.
    private VenueMessages.Book requestMeeting() {
        assertThat(request()).hasStatus(201);
        return broker.published(VenueMessages.COMMANDS)
                .awaitAtLeast(1)
                .getFirst()
                .payload(VenueMessages.Book.class);
    }

    private void awaitState(UUID id, State state) {
        broker.published(EVENTS).awaitMessages(new MeetingChanged(id, State.ANNOUNCED), new MeetingChanged(id, state));
        assertThat(rest.get().uri("/meetings/" + id)).bodyText().contains(state.name());
    }
}
