package io.highwater.outbox.internal.message;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the components of message records, including those of non-public classes.
public final class RecordFields {
    /// Caches the components, because the JDK creates them and links their accessors again on every call.
    private static final ClassValue<List<RecordComponent>> FIELDS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return type.isRecord() ? List.of(type.getRecordComponents()) : List.of();
        }
    };

    private RecordFields() {}

    /// Returns the record components of `owner`, or an empty list if it is not a record.
    public static List<RecordComponent> of(Object owner) {
        return FIELDS.get(owner.getClass());
    }

    public static @Nullable Object valueOf(Object owner, RecordComponent field) {
        try {
            var accessor = field.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(owner);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
