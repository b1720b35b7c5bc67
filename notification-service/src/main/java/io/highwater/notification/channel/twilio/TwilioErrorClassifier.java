package io.highwater.notification.channel.twilio;

import io.highwater.notification.channel.SendResult;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import io.highwater.notification.channel.http.ProviderErrorClassifier;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Classifies Twilio's error codes: `2xxxx` in error responses, and `3xxxx` in delivery receipts.
///
/// Source: Twilio's error dictionary, www.twilio.com/docs/api/errors
final class TwilioErrorClassifier implements ProviderErrorClassifier {
    /// Twilio queues up to ten hours' worth of messages per sender.
    private static final Duration LONGEST_QUEUE = Duration.ofHours(10);

    private final JsonMapper json;

    TwilioErrorClassifier(JsonMapper json) {
        this.json = json;
    }

    @Override
    public SendResult of(ErrorResponse refusal) {
        var code = code(refusal.body());
        return of(code, refusal.cause(String.valueOf(code)), refusal.retryAfter())
                .orElseGet(() -> HttpErrorClassifier.ofStatus(refusal, code == 0 ? "" : String.valueOf(code)));
    }

    /// Classifies a message that Twilio accepted and later reported as undelivered. `code` may be empty.
    static SendResult ofReceipt(String code) {
        var cause = ("not delivered " + code).strip();
        return of(code.matches("[0-9]{1,9}") ? Integer.parseInt(code) : 0, cause, Optional.empty())
                // The status shows that the message was not delivered, so the outcome is known.
                .map(result -> result instanceof SendResult.Unknown ? new SendResult.Retryable(cause) : result)
                .orElseGet(() -> new SendResult.Permanent(cause));
    }

    private static Optional<SendResult> of(int code, String cause, Optional<Duration> retryAfter) {
        return Optional.ofNullable(
                switch (code) {
                    // Recipient errors: invalid number, replied STOP, short code, landline.
                    case 21211, 21217, 21610, 21265, 21614, 21635 -> new SendResult.Permanent(cause);
                    // Recipient errors from the carrier: unreachable, blocked, unknown, landline.
                    case 30003, 30004, 30005, 30006 -> new SendResult.Permanent(cause);

                    // Account errors: wrong credentials, suspended, trial limited to verified numbers.
                    case 20003, 20005, 30002, 21608 -> new SendResult.Misconfigured(cause);
                    // Sender errors: missing, invalid, not ours, not SMS-capable, not allowed in that country.
                    case 21212, 21401, 21601, 21603, 21606, 21607, 21612, 21659, 21660, 21661 ->
                        new SendResult.Misconfigured(cause);
                    // Permission errors: country not enabled, filtered as spam, unregistered sender.
                    case 21408, 30007, 30032, 30034 -> new SendResult.Misconfigured(cause);

                    // Temporary errors: too many requests, service unavailable.
                    case 20429, 20503 -> new SendResult.Retryable(cause, retryAfter);
                    // The sender's queue is full.
                    case 21611, 30001 -> new SendResult.Retryable(cause, retryAfter, LONGEST_QUEUE);

                    // Internal error, possibly after Twilio accepted the message.
                    case 20500 -> new SendResult.Unknown(cause);
                    default -> null;
                });
    }

    /// Returns the numeric error code, or 0. The error message is ignored, because it quotes the recipient.
    private int code(String body) {
        try {
            return json.readTree(body).path("code").asInt(0);
        } catch (JacksonException _) { // the HTTP status is enough to classify the error
            return 0;
        }
    }
}
