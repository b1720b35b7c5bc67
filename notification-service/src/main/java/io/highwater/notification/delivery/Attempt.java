package io.highwater.notification.delivery;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;

/// One attempt and what came of it.
///
/// @param number 1 for the first
/// @param at     when its outcome was known
/// @param cause  why it failed, for people; empty when it went out
@Embeddable
public record Attempt(
        @Column(nullable = false) int number,
        @Column(nullable = false) Instant at,

        @Column(nullable = false) @Enumerated(EnumType.STRING)
        Outcome outcome,

        @Column(nullable = false) String cause) {
    /// Begins the cause of what the user did not want any more.
    static final String DROPPED = "dropped: ";

    /// Whether the user's preferences ended the delivery, and no provider was called.
    public boolean wasDropped() {
        return cause.startsWith(DROPPED);
    }

    /// What a [io.highwater.notification.channel.SendResult] comes down to.
    public enum Outcome {
        SENT,
        PERMANENT,
        MISCONFIGURED,
        RETRYABLE,
        UNKNOWN
    }
}
