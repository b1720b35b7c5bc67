package io.highwater.notification.channel;

import java.time.Duration;
import java.util.Optional;

/// Delivers the messages of one channel. Calls block, and may be interrupted when they take too long. Failures are
/// results, not exceptions; what an adapter throws all the same counts as [SendResult.Unknown].
///
/// Thread-safety: required.
public interface Provider {
    /// The channel served here.
    Channel channel();

    /// Its name, for users and metrics: `twilio`, `stand-in`.
    String name();

    /// Hands the message over, with its delivery id as idempotency key where the provider takes one.
    SendResult send(OutboundMessage message);

    /// Asks whether an earlier attempt of this message went out.
    LookupResult lookUp(OutboundMessage message);

    /// Why no message can reach an address that has the form of the channel, for the user who enters it. Empty when one
    /// can, or when that is not known now.
    default Optional<String> validationError(String address) {
        return Optional.empty();
    }

    /// How long after an attempt [#lookUp] may still miss what went out.
    default Duration settledAfter() {
        return Duration.ZERO;
    }

    /// Whether it takes only so many calls a second.
    default boolean hasRateLimit() {
        return true;
    }

    /// How long a call may take, where the provider's rules allow more than the usual time limit.
    default Duration longestCall() {
        return Duration.ZERO;
    }
}
