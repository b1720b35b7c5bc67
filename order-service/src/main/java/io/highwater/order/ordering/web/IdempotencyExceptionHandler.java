package io.highwater.order.ordering.web;

import io.highwater.order.idempotency.KeyReusedException;
import io.highwater.outbox.web.Violation;
import io.highwater.outbox.web.internal.Problems;
import java.util.List;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/// Maps a reused idempotency key to a problem response. The starter handles all other errors.
@RestControllerAdvice
@Order(0)
class IdempotencyExceptionHandler {
    @ExceptionHandler
    ProblemDetail reused(KeyReusedException e) {
        return Problems.of(
                HttpStatus.UNPROCESSABLE_CONTENT,
                String.valueOf(e.getMessage()),
                List.of(new Violation("Idempotency-Key", "was used for another request")));
    }
}
