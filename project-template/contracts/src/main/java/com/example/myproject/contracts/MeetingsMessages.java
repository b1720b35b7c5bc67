package com.example.myproject.contracts;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The events of the meetings service.
public final class MeetingsMessages {
    /// The event topic, keyed by meeting id.
    public static final String EVENTS = "meetings_events";

    public enum State {
        REQUESTED,
        ANNOUNCED,
        CONFIRMED,
        CALLED_OFF
    }

    @MessageType("MeetingChanged.v1")
    public record MeetingChanged(UUID meetingId, State state) {}

    private MeetingsMessages() {}
}
