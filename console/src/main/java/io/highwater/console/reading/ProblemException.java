package io.highwater.console.reading;

import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;

/// Signals that a read or an action failed. The message is a sentence for the operator.
public final class ProblemException extends RuntimeException {
    private final HttpStatusCode status;

    public ProblemException(HttpStatusCode status, String message) {
        super(message);
        this.status = status;
    }

    public static ProblemException unavailable(String message) {
        return new ProblemException(HttpStatus.SERVICE_UNAVAILABLE, message);
    }

    public static ProblemException invalid(String message) {
        return new ProblemException(HttpStatus.BAD_REQUEST, message);
    }

    public static ProblemException missing(String message) {
        return new ProblemException(HttpStatus.NOT_FOUND, message);
    }

    public static ProblemException conflict(String message) {
        return new ProblemException(HttpStatus.CONFLICT, message);
    }

    /// Creates the exception for an action that was sent but whose outcome is unknown.
    public static ProblemException unknownResult(String cause) {
        return new ProblemException(
                HttpStatus.GATEWAY_TIMEOUT,
                cause + " The result is unknown: the action may have happened, or may still happen."
                        + " It is safe to send the form again: reload this page.");
    }

    /// Returns the result of a read, or empty if it is refused with this status.
    public static <T> Optional<T> unless(HttpStatus refusal, Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (ProblemException e) {
            if (e.status.isSameCodeAs(refusal)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public boolean isUnknownResult() {
        return status.isSameCodeAs(HttpStatus.GATEWAY_TIMEOUT);
    }

    public HttpStatusCode status() {
        return status;
    }
}
