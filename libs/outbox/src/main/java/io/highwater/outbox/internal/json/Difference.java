package io.highwater.outbox.internal.json;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonPointer;

/// A value that changed in a JSON round trip.
///
/// @param field the path in Java names, such as `Basket.lines[0].price`
/// @param at the location in the JSON; for a field that is not written, the location of its owner
/// @param isLoss false if the change is probably harmless: a cache, a declared format, or another class for equal JSON
public record Difference(
        String field,
        JsonPointer at,
        @Nullable Object given,
        @Nullable Object copy,
        boolean isLoss) {
    Difference tolerated() {
        return new Difference(field, at, given, copy, false);
    }

    /// Omits the values, which may be personal data.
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
