package io.highwater.notification.channel.http;

import io.highwater.notification.channel.SendResult;
import java.time.Duration;
import java.util.Optional;

/// Classifies the error responses of one provider, by its own documents.
@FunctionalInterface
public interface ProviderErrorClassifier {
    /// What this one means for the message.
    SendResult of(ErrorResponse refusal);

    /// An answer with a status of 400 or above.
    ///
    /// @param retryAfter how long the header `Retry-After` asks us to wait
    record ErrorResponse(int status, String body, Optional<Duration> retryAfter) {
        /// For people, with the provider's own code.
        public String cause(String code) {
            return "HTTP %s %s".formatted(status, code).strip();
        }
    }
}
