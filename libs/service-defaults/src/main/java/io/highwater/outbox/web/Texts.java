package io.highwater.outbox.web;

import java.util.Optional;
import org.springframework.http.HttpStatus;

/// Validates that the free text of a request fits the database: a maximum length, and no NUL character.
public final class Texts {
    private Texts() {}

    /// Returns the violation in `text`, or empty if it is valid.
    public static Optional<Violation> violationOf(String field, String text, int maxChars) {
        if (text.length() > maxChars) {
            return Optional.of(new Violation(field, "must have at most %s characters".formatted(maxChars), text));
        }
        // NUL is the only character that PostgreSQL's text type cannot store.
        return text.indexOf('\0') < 0
                ? Optional.empty()
                : Optional.of(new Violation(field, "must not hold a NUL character", text));
    }

    /// Returns `text` if it is valid.
    ///
    /// @throws RefusedRequestException if `text` is too long or contains a NUL character
    public static String valid(String field, String text, int maxChars) {
        violationOf(field, text, maxChars).ifPresent(violation -> {
            throw new RefusedRequestException(HttpStatus.BAD_REQUEST, violation);
        });
        return text;
    }
}
