package io.highwater.outbox.internal.json;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;

/// A JSON property that Jackson reads into an object.
///
/// @param nullness what the annotations say about null
/// @param isOptional whether a message may lack the property, even if nothing supplies a default
/// @param isOmittedIfUnset whether the mapper leaves out the property's null or zero
/// @param values the accessors of whatever may hold the property's value
public record BeanProperty(
        String name,
        List<String> aliases,
        boolean isPrimitive,
        Nullness nullness,
        boolean isOptional,
        boolean isOmittedIfUnset,
        List<Function<Object, @Nullable Object>> values) {
    private static final Set<Object> ZEROS = Set.of(false, '\0', (byte) 0, (short) 0, 0, 0L, 0f, 0d);

    boolean isUnsetIn(Object owner) {
        return values.stream()
                .map(value -> value.apply(owner))
                .anyMatch(value -> value == null || (isPrimitive && ZEROS.contains(value)));
    }
}
