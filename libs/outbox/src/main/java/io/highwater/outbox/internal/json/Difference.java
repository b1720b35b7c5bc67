package io.highwater.outbox.internal.json;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonPointer;

/// A value that changed in a JSON round trip.
///
/// @param field the path in Java names, such as `Basket.lines[0].price`
/// @param at the location in the JSON; for a field that is not written, the location of its owner
public record Difference(
        String field,
        JsonPointer at,
        @Nullable Object given,
        @Nullable Object copy) {
    /// Names the field and a remedy. Omits the values, which may be personal data.
    @Override
    public String toString() {
        var change = kindOf(given).equals(kindOf(copy))
                ? "comes back with another value"
                : "is %s and comes back as %s".formatted(kindOf(given), kindOf(copy));
        return "%s %s: %s".formatted(field, change, remedy());
    }

    private String remedy() {
        if (RoundTrip.hasComparator(given)) {
            return "JSON has no comparator, so use a linked collection, or mark it @JsonIgnore";
        }
        if (given == null) {
            return "give it a value, or let JSON carry its null";
        }
        if (copy != null && kindOf(given).equals(kindOf(copy))) {
            return given instanceof Enum<?>
                    ? "give each constant its own label"
                    : "write and read it without rounding or altering it, or mark it @JsonIgnore";
        }
        return copy == null
                ? "let Jackson write and read it, or mark it @JsonIgnore"
                : "declare it with its own class, or with a supertype that has a @JsonTypeInfo";
    }

    private static String kindOf(@Nullable Object value) {
        return value == null ? "null" : ClassUtils.getShortName(value.getClass());
    }
}
