package io.highwater.notification.channel.twilio;

import io.highwater.notification.channel.SendResult;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import io.highwater.notification.channel.http.ProviderErrorClassifier;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Classifies Twilio's error codes: those with which it refuses a message (`2….`), and those in a delivery receipt
/// (`3….`).
///
/// Source: Twilio's error dictionary, www.twilio.com/docs/api/errors
final class TwilioErrorClassifier implements ProviderErrorClassifier {
    /// A sender's queue holds what it can send in ten hours.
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

    /// What a message means that Twilio took and then reported as not delivered.
    ///
    /// @param code may be empty
    static SendResult ofReceipt(String code) {
        var cause = ("not delivered " + code).strip();
        return of(code.matches("[0-9]{1,9}") ? Integer.parseInt(code) : 0, cause, Optional.empty())
                // Whatever failed at Twilio, the status has ended the doubt.
                .map(result -> result instanceof SendResult.Unknown ? new SendResult.Retryable(cause) : result)
                .orElseGet(() -> new SendResult.Permanent(cause));
    }

    private static Optional<SendResult> of(int code, String cause, Optional<Duration> retryAfter) {
        return Optional.ofNullable(
                switch (code) {
                    // The recipient: no valid number, answered STOP, a short code, a landline.
                    case 21211, 21217, 21610, 21265, 21614, 21635 -> new SendResult.Permanent(cause);
                    // The recipient's phone, after its carrier has tried: out of reach, blocks us, unknown, a landline.
                    case 30003, 30004, 30005, 30006 -> new SendResult.Permanent(cause);

                    // Our account: credentials, suspended, a trial that may write to verified numbers only.
                    case 20003, 20005, 30002, 21608 -> new SendResult.Misconfigured(cause);
                    // Our sender: missing, invalid, not ours, cannot send SMS, not allowed in the recipient's country.
                    case 21212, 21401, 21601, 21603, 21606, 21607, 21612, 21659, 21660, 21661 ->
                        new SendResult.Misconfigured(cause);
                    // Our permissions: countries, filtered as spam, a sender that must be registered first.
                    case 21408, 30007, 30032, 30034 -> new SendResult.Misconfigured(cause);

                    // For a while: too many requests, service unavailable.
                    case 20429, 20503 -> new SendResult.Retryable(cause, retryAfter);
                    // The sender's queue is full.
                    case 21611, 30001 -> new SendResult.Retryable(cause, retryAfter, LONGEST_QUEUE);

                    // Twilio failed, perhaps after it took the message.
                    case 20500 -> new SendResult.Unknown(cause);
                    default -> null;
                });
    }

    /// Only the number: Twilio's text quotes the recipient.
    private int code(String body) {
        try {
            return json.readTree(body).path("code").asInt(0);
        } catch (JacksonException _) { // the status says enough
            return 0;
        }
    }
}
