package io.highwater.insights.web;

import io.highwater.insights.projection.RebuildRefusedException;
import io.highwater.insights.projection.UnavailableException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/// Why there is no answer, as a problem of RFC 9457.
@RestControllerAdvice
class Refusals {
    static ProblemDetail problem(UnavailableException cause) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, cause.getMessage());
    }

    @ExceptionHandler
    ResponseEntity<ProblemDetail> unavailable(UnavailableException cause) {
        return ResponseEntity.of(problem(cause)).header("Retry-After", "2").build();
    }

    @ExceptionHandler
    ProblemDetail refused(RebuildRefusedException cause) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, cause.getMessage());
    }
}
