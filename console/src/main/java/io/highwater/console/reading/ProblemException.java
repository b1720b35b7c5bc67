package io.highwater.console.reading;

import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;

/// Something cannot be shown or done. The message is a sentence for the operator.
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

    public HttpStatusCode status() {
        return status;
    }
}
