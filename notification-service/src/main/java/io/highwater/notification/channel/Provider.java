package io.highwater.notification.channel;

import java.time.Duration;
import java.util.Optional;

/// Delivers the messages of one channel. Calls block, and may be interrupted on timeout. Failures are returned as
/// results; an exception that is thrown nevertheless counts as [SendResult.Unknown].
///
/// Thread-safety: required.
public interface Provider {
    Channel channel();

    /// Returns the provider's name for display and metrics, such as `twilio` or `stand-in`.
    String name();

    /// Sends the message, with its delivery id as idempotency key if the provider supports one.
    SendResult send(OutboundMessage message);

    /// Queries the provider whether an earlier attempt sent this message.
    LookupResult lookUp(OutboundMessage message);

    /// Returns why a well-formed address is unreachable, worded for the user who enters it. Returns empty if it is
    /// reachable, or if that cannot be determined now.
    default Optional<String> validationError(String address) {
        return Optional.empty();
    }

    /// Returns how long after an attempt [#lookUp] may still miss a message that was sent.
    default Duration settledAfter() {
        return Duration.ZERO;
    }

    /// Whether the provider limits the number of calls per second.
    default boolean hasRateLimit() {
        return true;
    }

    /// Returns the timeout that the provider's protocol requires; it applies if it exceeds the configured one.
    default Duration longestCall() {
        return Duration.ZERO;
    }
}
