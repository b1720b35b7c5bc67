package io.highwater.notification.channel.http;

import io.highwater.notification.channel.SendResult;
import java.time.Duration;
import java.util.Optional;

/// Classifies the error responses of one provider according to its documentation.
@FunctionalInterface
public interface ProviderErrorClassifier {
    SendResult of(ErrorResponse refusal);

    /// A response with a status of 400 or above.
    ///
    /// @param retryAfter the wait that the `Retry-After` header requests
    record ErrorResponse(int status, String body, Optional<Duration> retryAfter) {
        /// Returns a human-readable cause with the HTTP status and the provider's error code.
        public String cause(String code) {
            return "HTTP %s %s".formatted(status, code).strip();
        }
    }
}
