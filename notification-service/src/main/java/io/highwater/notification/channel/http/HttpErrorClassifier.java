package io.highwater.notification.channel.http;

import io.highwater.notification.channel.SendResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// Classifies failed HTTP calls by whether the provider may have sent the message. A rejection means that it has not; a
/// missing response after the request was sent leaves the outcome unknown.
public final class HttpErrorClassifier {
    private static final int FIRST_REFUSAL = 400;
    private static final int REQUEST_TIMEOUT = 408;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int UNAVAILABLE = 503;

    private final Clock clock;

    /// @param clock converts a `Retry-After` date into a duration
    public HttpErrorClassifier(Clock clock) {
        this.clock = clock;
    }

    static boolean isRefusal(int status) {
        return status >= FIRST_REFUSAL;
    }

    /// Classifies an error that the provider does not document by its HTTP status alone (RFC 9110, 15.5).
    public static SendResult ofStatus(ProviderErrorClassifier.ErrorResponse refusal, String code) {
        var cause = refusal.cause(code);
        return switch (refusal.status()) {
            case TOO_MANY_REQUESTS, UNAVAILABLE -> new SendResult.Retryable(cause, refusal.retryAfter());
            case REQUEST_TIMEOUT -> new SendResult.Unknown(cause);
            default ->
                refusal.status() >= FIRST_SERVER_ERROR
                        // A failing server, or a gateway that lost the response, may already have sent the message.
                        ? new SendResult.Unknown(cause)
                        // The cause is unclear, so the delivery is parked instead of lost.
                        : new SendResult.Misconfigured(cause);
        };
    }

    /// Classifies a call that ended without a response.
    SendResult ofFailure(IOException failure) {
        return neverLeft(failure)
                ? new SendResult.Retryable("cannot connect")
                : new SendResult.Unknown("connection lost before the answer");
    }

    static SendResult ofInterrupt() {
        return new SendResult.Unknown("broken off before the answer");
    }

    private static boolean neverLeft(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof HttpConnectTimeoutException
                    || cause instanceof UnresolvedAddressException) {
                return true;
            }
        }
        return false;
    }

    /// Parses `Retry-After` as seconds or a date (RFC 9110, 10.2.3); returns empty for any other value.
    Optional<Duration> wait(String retryAfter) {
        var text = retryAfter.strip();
        return text.matches("[0-9]{1,9}") ? Optional.of(Duration.ofSeconds(Long.parseLong(text))) : untilDate(text);
    }

    private Optional<Duration> untilDate(String text) {
        try {
            var date = Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text));
            var wait = Duration.between(clock.instant(), date);
            return Optional.of(wait.isNegative() ? Duration.ZERO : wait);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }
}
