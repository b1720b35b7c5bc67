package com.example.myproject.contracts;

import io.highwater.testkit.Contracts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Fails on a change that would break a reader or a stored message. After any other change to the messages,
/// `mvn test -Dcontracts.accept` updates `asyncapi.yaml`, which belongs in git.
class ContractsTest {
    @Test
    void theMessagesStayCompatible() {
        Contracts.of(getClass().getPackageName())
                .topic(MeetingsMessages.EVENTS, MeetingsMessages.MeetingChanged.class)
                .topic(VenueMessages.COMMANDS, VenueMessages.Book.class, VenueMessages.Cancel.class)
                .topic(VenueMessages.REPLIES, VenueMessages.Reply.class)
                .topic(VenueMessages.EVENTS, VenueMessages.BookingChanged.class)
                .services(Path.of("../services.yml"))
                .assertCompatibleWith(Path.of("asyncapi.yaml"));
    }
}
