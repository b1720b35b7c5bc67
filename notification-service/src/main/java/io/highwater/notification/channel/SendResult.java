package io.highwater.notification.channel;

import java.time.Duration;
import java.util.Optional;

/// The result of handing a message to a provider. `cause` is for people and names neither addresses nor credentials.
///
/// Which refusal means what is in one table for each provider; see the README.
public sealed interface SendResult {
    /// The provider took it; `reference` is the provider's own name for it.
    record Sent(String reference) implements SendResult {}

    /// About the recipient: refused now and always. No such number, no such device.
    record Permanent(String cause) implements SendResult {}

    /// About our own set-up: refused until it is mended. A wrong key, a sender that is not verified.
    record Misconfigured(String cause) implements SendResult {}

    /// For a while: it was certainly not sent, and may be later.
    ///
    /// @param retryAfter how long the provider asks us to wait, if it does
    /// @param worthwhile for how long after its making a message is tried, even if the usual attempts are used up
    record Retryable(String cause, Optional<Duration> retryAfter, Duration worthwhile) implements SendResult {
        public Retryable(String cause, Optional<Duration> retryAfter) {
            this(cause, retryAfter, Duration.ZERO);
        }

        public Retryable(String cause) {
            this(cause, Optional.empty());
        }
    }

    /// It is unknown whether the message was sent: no answer came, or one that says nothing about it.
    ///
    /// @param settledAfter how long until [Provider#lookUp] can tell
    record Unknown(String cause, Duration settledAfter) implements SendResult {
        public Unknown(String cause) {
            this(cause, Duration.ZERO);
        }
    }
}
