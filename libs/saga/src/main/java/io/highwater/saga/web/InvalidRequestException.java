package io.highwater.saga.web;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.validation.FieldError;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.method.annotation.HandlerMethodValidationException;

/// Thrown to reject a request because of one field.
final class InvalidRequestException extends RuntimeException {
    /// Limit for a rejected value in the response: enough to recognize it without echoing a large input.
    private static final int MAX_VALUE_CHARS = 100;

    /// Sorts violations, which validators report in any order: missing, then too long, then containing a NUL.
    private static final Comparator<MessageSourceResolvable> BY_MESSAGE =
            Comparator.comparing(error -> String.valueOf(error.getDefaultMessage()));

    private final HttpStatus status;
    private final String field;
    private final String reason;
    private final transient @Nullable Object value;

    /// @param reason the text that follows the field's name in the message
    /// @param value the rejected value
    InvalidRequestException(HttpStatus status, String field, String reason, @Nullable Object value) {
        super(field + " " + reason, null, false, false);
        this.status = status;
        this.field = field;
        this.reason = reason;
        this.value = reason.equals(Text.MISSING) ? null : value;
    }

    /// Creates the exception for the first invalid field, in the order of `fields`.
    static InvalidRequestException of(MethodArgumentNotValidException e, List<String> fields) {
        var first = Collections.min(
                e.getFieldErrors(),
                Comparator.<FieldError>comparingInt(error -> fields.indexOf(error.getField()))
                        .thenComparing(BY_MESSAGE));
        return invalid(first.getField(), first, first.getRejectedValue());
    }

    /// Creates the exception for the first invalid parameter.
    ///
    /// @param nameInTheQuery maps the name of a method parameter to that of its query parameter
    static InvalidRequestException of(HandlerMethodValidationException e, UnaryOperator<String> nameInTheQuery) {
        var first = Collections.min(
                e.getParameterValidationResults(),
                Comparator.comparingInt(result -> result.getMethodParameter().getParameterIndex()));
        var name =
                nameInTheQuery.apply(String.valueOf(first.getMethodParameter().getParameterName()));
        return invalid(name, Collections.min(first.getResolvableErrors(), BY_MESSAGE), first.getArgument());
    }

    /// Returns an RFC 9457 problem detail with the additional list `violations`.
    ProblemDetail problem() {
        var violation = new LinkedHashMap<String, Object>();
        violation.put("field", field);
        violation.put("reason", reason);
        if (value != null) {
            violation.put("value", value instanceof Number ? value : shortened(value.toString()));
        }
        var problem = ProblemDetail.forStatusAndDetail(status, getMessage());
        problem.setProperty("violations", List.of(violation));
        return problem;
    }

    private static InvalidRequestException invalid(
            String field, MessageSourceResolvable error, @Nullable Object value) {
        return new InvalidRequestException(
                HttpStatus.BAD_REQUEST, field, String.valueOf(error.getDefaultMessage()), value);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_VALUE_CHARS ? text : text.substring(0, MAX_VALUE_CHARS) + "…";
    }
}
