package io.highwater.saga.web;

import io.highwater.outbox.internal.tenant.OperatorScope;
import io.highwater.outbox.internal.tenant.Tenancy;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.method.annotation.HandlerMethodValidationException;

/// The base of the operator endpoints. With tenants, a request covers its own tenant, the one in the parameter
/// `tenant`, or else all.
///
/// The exception handlers apply only to these controllers. Requests that Spring cannot parse go to the application's.
abstract class OperatorController {
    static final int MAX_LIMIT = 500;
    static final String BAD_LIMIT = "must be between 1 and " + MAX_LIMIT;

    final Tenancy tenancy;
    final String businessKeyName;

    OperatorController(Tenancy tenancy, String businessKeyName) {
        this.tenancy = tenancy;
        this.businessKeyName = businessKeyName;
    }

    @ExceptionHandler
    ProblemDetail refused(InvalidRequestException refusal) {
        return refusal.problem();
    }

    @ExceptionHandler
    ProblemDetail invalidBody(MethodArgumentNotValidException e) {
        return InvalidRequestException.of(e, SagaOperationRequest.FIELDS).problem();
    }

    @ExceptionHandler
    ProblemDetail invalidParameter(HandlerMethodValidationException e) {
        return InvalidRequestException.of(e, name -> name.equals("businessKey") ? businessKeyName : name)
                .problem();
    }

    OperatorScope scopeOf(@Nullable String tenant) {
        try {
            return new OperatorScope(tenancy, tenant);
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException(
                    HttpStatus.BAD_REQUEST, "tenant", "is refused: " + e.getMessage(), tenant);
        }
    }
}
