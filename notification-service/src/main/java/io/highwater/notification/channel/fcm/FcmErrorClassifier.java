package io.highwater.notification.channel.fcm;

import io.highwater.notification.channel.SendResult;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import io.highwater.notification.channel.http.ProviderErrorClassifier;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// Classifies the error codes of Firebase Cloud Messaging.
///
/// Source: firebase.google.com/docs/reference/fcm/rest/v1/ErrorCode
final class FcmErrorClassifier implements ProviderErrorClassifier {
    private static final Duration A_MINUTE = Duration.ofMinutes(1);

    private final JsonMapper json;

    FcmErrorClassifier(JsonMapper json) {
        this.json = json;
    }

    @Override
    public SendResult of(ErrorResponse refusal) {
        var error = error(refusal.body());
        var code = code(error);
        var cause = refusal.cause(code);
        return switch (code) {
            // Recipient error: the app was uninstalled.
            case "UNREGISTERED" -> new SendResult.Permanent(cause);
            // A recipient error if the token is invalid; otherwise the request is malformed.
            case "INVALID_ARGUMENT" ->
                isAboutToken(error) ? new SendResult.Permanent(cause) : new SendResult.Misconfigured(cause);

            // Configuration errors: another project's key, no permission, API disabled, APNs key rejected.
            case "SENDER_ID_MISMATCH", "PERMISSION_DENIED", "UNAUTHENTICATED", "THIRD_PARTY_AUTH_ERROR" ->
                new SendResult.Misconfigured(cause);

            // Temporary error: the per-minute message quota is exhausted.
            case "QUOTA_EXCEEDED", "RESOURCE_EXHAUSTED" ->
                new SendResult.Retryable(cause, Optional.of(refusal.retryAfter().orElse(A_MINUTE)));
            // FCM server error. A retry is safe, because a duplicate replaces the first copy.
            case "UNAVAILABLE", "INTERNAL" -> new SendResult.Retryable(cause, refusal.retryAfter());
            default -> HttpErrorClassifier.ofStatus(refusal, code);
        };
    }

    private JsonNode error(String body) {
        try {
            return json.readTree(body).path("error");
        } catch (JacksonException _) { // the HTTP status is enough to classify the error
            return MissingNode.getInstance();
        }
    }

    /// Returns the FCM error code if there is one, otherwise Google's generic status.
    private static String code(JsonNode error) {
        return details(error)
                .map(detail -> detail.path("errorCode").asString(""))
                .filter(code -> !code.isEmpty())
                .findFirst()
                .orElse(error.path("status").asString(""));
    }

    /// Whether the invalid argument is the token. Errors in other fields name the field and have no FCM error code.
    private static boolean isAboutToken(JsonNode error) {
        return details(error)
                .anyMatch(detail -> !detail.path("errorCode").asString("").isEmpty()
                        || detail.path("fieldViolations")
                                .path(0)
                                .path("field")
                                .asString("")
                                .equals("message.token"));
    }

    private static Stream<JsonNode> details(JsonNode error) {
        return StreamSupport.stream(error.path("details").spliterator(), false);
    }
}
