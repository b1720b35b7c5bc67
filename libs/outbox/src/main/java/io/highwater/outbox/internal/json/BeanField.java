package io.highwater.outbox.internal.json;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/// A field of an application's class that is neither transient nor ignored by Jackson's annotations.
///
/// @param writtenAs the name of its JSON property; null if Jackson writes none for it
/// @param isRead whether Jackson sets the field, directly or through a constructor, a setter or a builder
/// @param isOneWay whether `@JsonProperty(access = …)` declares that it is only read or only written
record BeanField(
        Field field,
        @Nullable Method getter,
        @Nullable String writtenAs,
        boolean isRead,
        boolean isOneWay,
        NullRule nulls) {
    String name() {
        return field.getName();
    }

    @Nullable
    Object valueIn(Object owner) {
        return valueIn(owner, field, getter);
    }

    /// Returns the field's value, or else the getter's, which may supply a default. A getter that throws has none.
    static @Nullable Object valueIn(Object owner, @Nullable Field field, @Nullable Method getter) {
        var value = field == null ? null : ReflectionUtils.getField(field, owner);
        try {
            return value == null && getter != null && !owner.getClass().isRecord() ? getter.invoke(owner) : value;
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }
}
