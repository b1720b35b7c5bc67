package io.highwater.outbox.web;

import jakarta.validation.ConstraintViolation;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpStatus;
import org.springframework.validation.BindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.method.ParameterErrors;
import org.springframework.validation.method.ParameterValidationResult;
import org.springframework.web.bind.annotation.ResponseStatus;

/// Converts Jakarta Validation errors into [Violation]s, sorted in the order of the request record's components. A
/// request is rejected with `400`, or with the `@ResponseStatus` of its record.
///
/// [Problems] does this for every `@Valid` body. A controller that must check something else first, such as its caller,
/// declares the body's [Errors] as a parameter and calls [#refuse] afterwards.
public final class Violations {
    private static final Pattern STEP = Pattern.compile("\\[(\\d{1,9})]|[^.\\[\\]]+");
    private static final Comparator<Violation> MISSING_FIRST = Comparator.comparing(
                    (Violation violation) -> violation.value() != null)
            .thenComparing(Violation::reason);

    private Violations() {}

    /// @throws RefusedRequestException with all violations, if there are any
    public static void refuse(Errors errors) {
        if (errors.hasErrors()) {
            throw refusal(errors);
        }
    }

    /// Returns the sorted violations, for a controller that adds its own.
    ///
    /// @param errors the errors of a request body, as Spring MVC passes them
    public static List<Violation> of(Errors errors) {
        var body = typeOf(errors);
        return errors.getAllErrors().stream()
                .sorted(Comparator.comparing((ObjectError error) -> position(body, error), Arrays::compare)
                        .thenComparing(Violations::violation, MISSING_FIRST))
                .map(Violations::violation)
                .toList();
    }

    /// Returns whether all errors are constraint violations. Spring's binding errors would mention Java types.
    public static boolean explains(Errors errors) {
        return errors.getAllErrors().stream().allMatch(error -> error.contains(ConstraintViolation.class));
    }

    public static RefusedRequestException refusal(Errors errors) {
        var declared = AnnotatedElementUtils.findMergedAnnotation(typeOf(errors), ResponseStatus.class);
        return new RefusedRequestException(declared == null ? HttpStatus.BAD_REQUEST : declared.code(), of(errors));
    }

    /// Reports the first invalid parameter, under its name in the controller method.
    public static Optional<RefusedRequestException> refusal(List<ParameterValidationResult> parameters) {
        return parameters.stream()
                .min(Comparator.comparingInt(
                        result -> result.getMethodParameter().getParameterIndex()))
                .filter(first -> !(first instanceof Errors errors) || explains(errors))
                .map(first -> first instanceof Errors errors ? refusal(errors) : refusal(first));
    }

    private static RefusedRequestException refusal(ParameterValidationResult parameter) {
        var name = Objects.toString(parameter.getMethodParameter().getParameterName(), "");
        var violations = parameter.getResolvableErrors().stream()
                .map(error ->
                        violation(name, parameter.getArgument(), parameter.unwrap(error, ConstraintViolation.class)))
                .sorted(MISSING_FIRST)
                .toList();
        return new RefusedRequestException(HttpStatus.BAD_REQUEST, violations);
    }

    private static Violation violation(ObjectError error) {
        ConstraintViolation<?> cause = error.unwrap(ConstraintViolation.class);
        return error instanceof FieldError field
                ? violation(field.getField(), field.getRejectedValue(), cause)
                : new Violation("body", cause.getMessage());
    }

    /// Reports a collection by its size instead of its content, such as `51 lines`.
    private static Violation violation(String field, @Nullable Object value, ConstraintViolation<?> cause) {
        if (cause.getConstraintDescriptor().getPayload().contains(Unquoted.class)) {
            return new Violation(field, cause.getMessage());
        }
        return new Violation(
                field, cause.getMessage(), value instanceof Collection<?> list ? list.size() + " " + field : value);
    }

    /// Returns a sort key: `[1, 3, 0]` for `legs[3].city` if `legs` is the second component and `city` the first.
    private static int[] position(Class<?> body, ObjectError error) {
        var position = new ArrayList<Integer>();
        var type = ResolvableType.forClass(body);
        for (var step : STEP.matcher(error instanceof FieldError field ? field.getField() : "")
                .results()
                .toList()) {
            if (step.group(1) != null) {
                position.add(Integer.valueOf(step.group(1)));
                type = type.asCollection().getGeneric();
                continue;
            }
            var components = type.toClass().isRecord()
                    ? List.of(type.toClass().getRecordComponents())
                    : List.<RecordComponent>of();
            int index =
                    components.stream().map(RecordComponent::getName).toList().indexOf(step.group());
            position.add(index);
            type = index < 0
                    ? ResolvableType.NONE
                    : ResolvableType.forType(components.get(index).getGenericType());
        }
        // Sorts a list constraint's error about an element after that element's own errors.
        if (error.unwrap(ConstraintViolation.class).getInvalidValue() instanceof Collection<?> && position.size() > 2) {
            position.set(position.size() - 1, Integer.MAX_VALUE);
        }
        return position.stream().mapToInt(Integer::intValue).toArray();
    }

    private static Class<?> typeOf(Errors errors) {
        Object body = switch (errors) {
            case ParameterErrors parameter -> parameter.getArgument();
            case BindingResult result -> result.getTarget();
            default -> null;
        };
        return body == null ? Object.class : body.getClass();
    }
}
