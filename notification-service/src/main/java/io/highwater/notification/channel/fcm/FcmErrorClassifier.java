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
            // The recipient: the app is gone from the device.
            case "UNREGISTERED" -> new SendResult.Permanent(cause);
            // The recipient if it is about the token, else our request.
            case "INVALID_ARGUMENT" ->
                isAboutToken(error) ? new SendResult.Permanent(cause) : new SendResult.Misconfigured(cause);

            // Our project: the key of another one, no permission to send, the API is not enabled, Apple refuses our
            // key.
            case "SENDER_ID_MISMATCH", "PERMISSION_DENIED", "UNAUTHENTICATED", "THIRD_PARTY_AUTH_ERROR" ->
                new SendResult.Misconfigured(cause);

            // For a while: too many messages, for which the next minute has room.
            case "QUOTA_EXCEEDED", "RESOURCE_EXHAUSTED" ->
                new SendResult.Retryable(cause, Optional.of(refusal.retryAfter().orElse(A_MINUTE)));
            // FCM failed. To try again is safe: a second copy replaces the first.
            case "UNAVAILABLE", "INTERNAL" -> new SendResult.Retryable(cause, refusal.retryAfter());
            default -> HttpErrorClassifier.ofStatus(refusal, code);
        };
    }

    private JsonNode error(String body) {
        try {
            return json.readTree(body).path("error");
        } catch (JacksonException _) { // the status says enough
            return MissingNode.getInstance();
        }
    }

    /// FCM's own code if there is one, else Google's general status.
    private static String code(JsonNode error) {
        return details(error)
                .map(detail -> detail.path("errorCode").asString(""))
                .filter(code -> !code.isEmpty())
                .findFirst()
                .orElse(error.path("status").asString(""));
    }

    /// A wrong value somewhere else comes with the name of its field, in place of a code of FCM's own.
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
