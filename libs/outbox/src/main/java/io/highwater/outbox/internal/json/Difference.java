package io.highwater.outbox.internal.json;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonPointer;

/// A value that has not come back from JSON as it was given.
///
/// @param field  in Java's names: `Basket.lines[0].price`
/// @param at     its place in the JSON; for a field that is not written, that of its owner
/// @param isLoss false where a program may well do without it: a cache, a declared format, or another class for the
///               same JSON
public record Difference(
        String field,
        JsonPointer at,
        @Nullable Object given,
        @Nullable Object copy,
        boolean isLoss) {
    Difference tolerated() {
        return new Difference(field, at, given, copy, false);
    }

    /// Without the values, which may be personal data.
    @Override
    public String toString() {
        return kindOf(given).equals(kindOf(copy))
                ? field + " comes back with another value"
                : "%s is %s and comes back as %s".formatted(field, kindOf(given), kindOf(copy));
    }

    private static String kindOf(@Nullable Object value) {
        return value == null ? "null" : ClassUtils.getShortName(value.getClass());
    }
}
