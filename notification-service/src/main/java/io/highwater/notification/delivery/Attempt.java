package io.highwater.notification.delivery;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;

/// One delivery attempt and its outcome.
///
/// @param number the attempt number, starting at 1
/// @param at the time at which the outcome was known
/// @param cause the human-readable reason for the failure; empty if the message was sent
@Embeddable
public record Attempt(
        @Column(nullable = false) int number,
        @Column(nullable = false) Instant at,

        @Column(nullable = false) @Enumerated(EnumType.STRING)
        Outcome outcome,

        @Column(nullable = false) String cause) {
    /// The cause prefix of a delivery that was dropped because the user opted out.
    static final String DROPPED = "dropped: ";

    /// Whether the user's preferences ended the delivery, and no provider was called.
    public boolean wasDropped() {
        return cause.startsWith(DROPPED);
    }

    /// The stored kind of a [io.highwater.notification.channel.SendResult].
    public enum Outcome {
        SENT,
        PERMANENT,
        MISCONFIGURED,
        RETRYABLE,
        UNKNOWN
    }
}
