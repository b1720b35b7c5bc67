package io.highwater.outbox.web.internal;

import io.highwater.outbox.web.Violation;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.converter.HttpMessageNotReadableException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/// The reason why a request body could not be read.
///
/// @param violations the invalid field; empty if the body as a whole is invalid
record UnreadableBody(String detail, List<Violation> violations) {
    static UnreadableBody of(HttpMessageNotReadableException e) {
        return switch (e.getCause()) {
            case UnrecognizedPropertyException unknown ->
                inField(unknown, "is not known; known are " + listed(unknown.getKnownPropertyIds()));
            case MismatchedInputException mismatch ->
                inField(
                        mismatch,
                        mismatch.getTargetType() == null ? "is malformed" : ExpectedValue.by(mismatch.getTargetType()));
            case InputCoercionException tooLarge -> inField(tooLarge, ExpectedValue.by(tooLarge.getTargetType()));
            case StreamConstraintsException _ -> whole("The body is too large or too deeply nested");
            case StreamReadException twice
            when String.valueOf(twice.getOriginalMessage()).startsWith("Duplicate") ->
                whole("The body names a field twice" + position(twice));
            case StreamReadException broken -> whole("The body is not JSON" + position(broken));
            case JacksonException other -> inField(other, "is malformed");
            case null, default -> whole("A JSON body is needed");
        };
    }

    private static UnreadableBody inField(JacksonException e, String reason) {
        var field = pathOf(e);
        return field.isEmpty()
                ? whole("The body " + reason)
                : new UnreadableBody(field + " " + reason, List.of(new Violation(field, reason, valueOf(e))));
    }

    /// Returns the rejected value, or null if Jackson's exception does not carry it.
    private static @Nullable Object valueOf(JacksonException e) {
        return e instanceof InvalidFormatException malformed ? malformed.getValue() : null;
    }

    private static UnreadableBody whole(String detail) {
        return new UnreadableBody(detail, List.of());
    }

    private static String position(StreamReadException e) {
        var at = e.getLocation();
        return at == null ? "" : ": line %s, column %s".formatted(at.getLineNr(), at.getColumnNr());
    }

    private static String listed(Collection<?> names) {
        return names.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "));
    }

    /// Returns the field path, such as `lines[0].quantity`.
    private static String pathOf(JacksonException e) {
        return e.getPath().stream()
                .map(step -> step.getPropertyName() == null
                        ? "[%s]".formatted(step.getIndex())
                        : "." + step.getPropertyName())
                .collect(Collectors.joining())
                .replaceFirst("^\\.", "");
    }
}
