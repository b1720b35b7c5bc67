package io.highwater.outbox.internal.json;

import static io.highwater.outbox.internal.json.BeanField.has;

import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the nulls in one payload against the nullness annotations of its classes, by JSpecify's rules.
final class NullFields {
    /// An error message for each null that the annotations forbid.
    final Set<String> problems = new LinkedHashSet<>();

    /// Whether the JSON must be checked too: for a null of unspecified nullness, or a class that is not a record.
    /// For a record, Jackson itself rejects a missing primitive.
    boolean needsJson;

    boolean hasSet;

    private final Function<Class<?>, List<BeanField>> fields;
    private final boolean recordsOnly;
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /// @param name the prefix of each field path
    NullFields(Object payload, String name, Function<Class<?>, List<BeanField>> fields, boolean recordsOnly) {
        this.fields = fields;
        this.recordsOnly = recordsOnly;
        visit(payload, null, payload.getClass(), name);
    }

    /// @param type the type declared in `owner`; null if no field declares the value
    private void visit(@Nullable Object value, @Nullable AnnotatedType type, Class<?> owner, String path) {
        if (value == null) {
            if (type != null && !has(type, "Nullable")) {
                if (has(type, "NonNull") || isNullMarked(owner)) {
                    problems.add(path + " is missing");
                } else {
                    needsJson = true;
                }
            }
        } else if (value instanceof Collection<?> elements) {
            hasSet |= !recordsOnly && value instanceof Set<?>;
            var elementType = type instanceof AnnotatedParameterizedType generic
                    ? generic.getAnnotatedActualTypeArguments()[0]
                    : type;
            elements.forEach(element -> visit(element, elementType, owner, path + "[]"));
        } else if (value instanceof Record
                || (!recordsOnly && RoundTrip.isBean(value) && !(value instanceof Map<?, ?>))) {
            needsJson |= !(value instanceof Record);
            if (visited.add(value)) {
                fields.apply(value.getClass()).stream()
                        .filter(BeanField::isRead)
                        .forEach(field -> member(value, field, path));
            }
        } else if (!recordsOnly) {
            contentOf(value).forEach(element -> visit(element, null, owner, path + "[]"));
        }
    }

    private void member(Object owner, BeanField field, String path) {
        var value = field.valueIn(owner);
        if (value != null || !field.isNullable()) {
            visit(
                    value,
                    field.type(),
                    owner.getClass(),
                    path + "." + field.field().getName());
        }
    }

    private static Stream<?> contentOf(Object value) {
        return switch (value) {
            case Object[] elements -> Stream.of(elements);
            case Map<?, ?> entries -> entries.values().stream();
            case Optional<?> optional -> optional.stream();
            default -> Stream.empty();
        };
    }

    private static boolean isNullMarked(Class<?> type) {
        for (var scope = type; scope != null; scope = scope.getEnclosingClass()) {
            if (has(scope, "NullMarked") || has(scope, "NullUnmarked")) {
                return has(scope, "NullMarked");
            }
        }
        return has(type.getPackage(), "NullMarked") || has(type.getModule(), "NullMarked");
    }
}
