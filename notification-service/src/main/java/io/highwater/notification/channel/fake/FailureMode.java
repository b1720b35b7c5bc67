package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.SendResult;
import java.time.Duration;
import java.util.Optional;

/// The failures that can be injected into the fake provider.
public enum FailureMode {
    /// Simulates HTTP 503.
    UNAVAILABLE,
    /// Simulates HTTP 429 with `Retry-After: 1`.
    RATE_LIMITED,
    /// Rejects the message permanently.
    REFUSED,
    /// Sends the message but simulates a lost response.
    ANSWER_LOST;

    SendResult result() {
        return switch (this) {
            case UNAVAILABLE -> new SendResult.Retryable("injected: unavailable");
            case RATE_LIMITED ->
                new SendResult.Retryable("injected: too many requests", Optional.of(Duration.ofSeconds(1)));
            case REFUSED -> new SendResult.Permanent("injected: refused");
            case ANSWER_LOST -> new SendResult.Unknown("injected: answer lost");
        };
    }
}
