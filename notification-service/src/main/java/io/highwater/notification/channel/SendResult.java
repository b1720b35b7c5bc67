package io.highwater.notification.channel;

import java.time.Duration;
import java.util.Optional;

/// The result of sending a message to a provider. A `cause` is human-readable and contains no address or credential.
///
/// The README lists how each provider's error codes are classified.
public sealed interface SendResult {
    /// The provider accepted the message; `reference` is the provider's id for it.
    record Sent(String reference) implements SendResult {}

    /// A permanent recipient error, such as an unknown number or device.
    record Permanent(String cause) implements SendResult {}

    /// A configuration error, such as a wrong key or an unverified sender. Retries fail until it is fixed.
    record Misconfigured(String cause) implements SendResult {}

    /// A temporary error: the message was certainly not sent, and a retry may succeed.
    ///
    /// @param retryAfter the wait that the provider requests, if any
    /// @param worthwhile how long after the delivery's creation retries continue, even beyond the maximum attempts
    record Retryable(String cause, Optional<Duration> retryAfter, Duration worthwhile) implements SendResult {
        public Retryable(String cause, Optional<Duration> retryAfter) {
            this(cause, retryAfter, Duration.ZERO);
        }

        public Retryable(String cause) {
            this(cause, Optional.empty());
        }
    }

    /// The message may or may not have been sent: the response was missing or inconclusive.
    ///
    /// @param settledAfter how long to wait until [Provider#lookUp] is reliable
    record Unknown(String cause, Duration settledAfter) implements SendResult {
        public Unknown(String cause) {
            this(cause, Duration.ZERO);
        }
    }
}
