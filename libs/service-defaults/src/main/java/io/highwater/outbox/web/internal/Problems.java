package io.highwater.outbox.web.internal;

import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import io.highwater.outbox.web.Violations;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;
import org.springframework.web.servlet.resource.NoResourceFoundException;

/// Responds to failed requests with `application/problem+json`, in which `violations` lists the invalid fields. A
/// service can handle further exceptions in its own advice, of any higher precedence.
@RestControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
public class Problems extends ResponseEntityExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);
    private static final boolean HAS_CONSTRAINTS =
            ClassUtils.isPresent("jakarta.validation.ConstraintViolation", Problems.class.getClassLoader());

    /// Creates a problem detail that lists the invalid fields.
    public static ProblemDetail of(HttpStatus status, String detail, List<Violation> violations) {
        var problem = ProblemDetail.forStatusAndDetail(status, detail);
        problem.setProperty("violations", violations);
        return problem;
    }

    @ExceptionHandler
    ProblemDetail refused(RefusedRequestException e) {
        return of(e.status(), String.valueOf(e.getMessage()), e.violations());
    }

    /// Handles all other exceptions: 503 for an outage and 500 for a defect, without exposing internals. An
    /// exception with `@ResponseStatus` gets its declared status.
    @ExceptionHandler
    ProblemDetail failed(RuntimeException e) {
        var declared = AnnotatedElementUtils.findMergedAnnotation(e.getClass(), ResponseStatus.class);
        if (declared != null) {
            return ProblemDetail.forStatusAndDetail(
                    declared.code(), declared.reason().isEmpty() ? null : declared.reason());
        }
        if (Failure.of(e) == Failure.INFRASTRUCTURE) {
            LOG.atWarn().addKeyValue("error", e.getMessage()).log("could not answer a request: {}", e.getMessage());
            return ProblemDetail.forStatusAndDetail(
                    HttpStatus.SERVICE_UNAVAILABLE, "A dependency of this service is down; try again soon");
        }
        LOG.atError().setCause(e).log("a request failed");
        return ProblemDetail.forStatus(HttpStatus.INTERNAL_SERVER_ERROR);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleHttpMessageNotReadable(
            HttpMessageNotReadableException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        var flaw = UnreadableBody.of(e);
        var body = of(HttpStatus.BAD_REQUEST, flaw.detail(), flaw.violations());
        return handleExceptionInternal(e, body, headers, HttpStatus.BAD_REQUEST, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleTypeMismatch(
            TypeMismatchException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        var field = e instanceof MethodArgumentTypeMismatchException argument ? argument.getName() : "";
        return refuse(e, new Violation(field, ExpectedValue.by(e), e.getValue()), headers, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleMissingServletRequestParameter(
            MissingServletRequestParameterException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        return refuse(e, new Violation(e.getParameterName(), "must be given"), headers, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleMethodArgumentNotValid(
            MethodArgumentNotValidException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        return HAS_CONSTRAINTS && Violations.explains(e.getBindingResult())
                ? refuse(e, Violations.refusal(e.getBindingResult()), headers, request)
                : super.handleMethodArgumentNotValid(e, headers, status, request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleHandlerMethodValidationException(
            HandlerMethodValidationException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        var refusal = Violations.refusal(e.getParameterValidationResults());
        return refusal.isPresent() && !e.isForReturnValue()
                ? refuse(e, refusal.get(), headers, request)
                : super.handleHandlerMethodValidationException(e, headers, status, request);
    }

    /// Replaces Spring's message, which refers to a missing static resource.
    @Override
    protected @Nullable ResponseEntity<Object> handleNoResourceFoundException(
            NoResourceFoundException e, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        var body = ProblemDetail.forStatusAndDetail(status, "There is nothing at this path");
        return handleExceptionInternal(e, body, headers, status, request);
    }

    private @Nullable ResponseEntity<Object> refuse(
            Exception e, Violation violation, HttpHeaders headers, WebRequest request) {
        return refuse(e, new RefusedRequestException(HttpStatus.BAD_REQUEST, violation), headers, request);
    }

    private @Nullable ResponseEntity<Object> refuse(
            Exception e, RefusedRequestException refusal, HttpHeaders headers, WebRequest request) {
        return handleExceptionInternal(e, refused(refusal), headers, refusal.status(), request);
    }
}
