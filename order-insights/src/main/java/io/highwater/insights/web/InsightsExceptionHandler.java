package io.highwater.insights.web;

import io.highwater.insights.projection.RebuildRefusedException;
import io.highwater.insights.projection.UnavailableException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.HandlerMethodValidationException;

/// Maps exceptions to RFC 9457 problem details.
@RestControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class InsightsExceptionHandler {
    static ProblemDetail problem(UnavailableException cause) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, cause.getMessage());
    }

    @ExceptionHandler
    ResponseEntity<ProblemDetail> unavailable(UnavailableException cause) {
        return ResponseEntity.of(problem(cause)).header("Retry-After", "2").build();
    }

    /// Reports the violated constraint, which Spring Boot's default handler would omit.
    @ExceptionHandler
    ProblemDetail invalid(HandlerMethodValidationException cause) {
        return ProblemDetail.forStatusAndDetail(
                HttpStatus.BAD_REQUEST, cause.getAllErrors().getFirst().getDefaultMessage());
    }

    @ExceptionHandler
    ProblemDetail refused(RebuildRefusedException cause) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, cause.getMessage());
    }
}
