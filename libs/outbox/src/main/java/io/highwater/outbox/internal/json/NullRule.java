package io.highwater.outbox.internal.json;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;
import org.springframework.core.ResolvableType;

/// What the annotations of a field say about null, by the rules of JSpecify.
///
/// @param elements the rule for the elements of a collection; null for another type
record NullRule(Nullness nullness, @Nullable NullRule elements) {
    static NullRule of(Field field, @Nullable Method getter) {
        var declared = of(field.getAnnotatedType(), isNullMarked(field.getDeclaringClass()));
        var isNullable = field.getType() == Optional.class
                || Nullness.forField(field) == Nullness.NULLABLE
                || (getter != null && isNullable(getter));
        return isNullable ? new NullRule(Nullness.NULLABLE, declared.elements) : declared;
    }

    static boolean isNullable(Method getter) {
        return getter.getReturnType() == Optional.class || Nullness.forMethodReturnType(getter) == Nullness.NULLABLE;
    }

    private static NullRule of(AnnotatedType type, boolean isNullMarked) {
        var elements = type instanceof AnnotatedParameterizedType generic
                        && Collection.class.isAssignableFrom(
                                ResolvableType.forType(type.getType()).toClass())
                ? of(generic.getAnnotatedActualTypeArguments()[0], isNullMarked)
                : null;
        if (has(type, "Nullable")) {
            return new NullRule(Nullness.NULLABLE, elements);
        }
        return new NullRule(isNullMarked || has(type, "NonNull") ? Nullness.NON_NULL : Nullness.UNSPECIFIED, elements);
    }

    /// Unlike Spring's `Nullness`, this also looks at the enclosing classes and the module.
    private static boolean isNullMarked(Class<?> type) {
        for (var scope = type; scope != null; scope = scope.getEnclosingClass()) {
            if (has(scope, "NullMarked") || has(scope, "NullUnmarked")) {
                return has(scope, "NullMarked");
            }
        }
        return has(type.getPackage(), "NullMarked") || has(type.getModule(), "NullMarked");
    }

    /// Returns whether `element` has an annotation with this simple name, from any package.
    private static boolean has(AnnotatedElement element, String annotation) {
        return Stream.of(element.getAnnotations())
                .anyMatch(each -> each.annotationType().getSimpleName().equals(annotation));
    }

    boolean isBrokenBy(@Nullable Object value) {
        if (value == null) {
            return nullness == Nullness.NON_NULL;
        }
        var ofElements = elements;
        return ofElements != null
                && value instanceof Collection<?> collection
                && collection.stream().anyMatch(ofElements::isBrokenBy);
    }
}
