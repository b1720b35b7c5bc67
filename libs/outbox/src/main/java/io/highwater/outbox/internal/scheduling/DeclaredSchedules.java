package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.scheduling.RecurringMessage;
import io.highwater.outbox.scheduling.ScheduleRefusedException;
import io.highwater.outbox.schema.SetupException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/// The recurring schedules that this instance has as beans. It leaves those of other instances alone, because it cannot
/// tell a removed schedule from one of a newer version or of another profile.
///
/// Thread-safety: any thread.
public final class DeclaredSchedules {
    /// The SQL condition for a row that this instance may send. Its parameter is [#names].
    static final String IS_SENT_HERE = "(NOT declared OR name = ANY (:declared::text[]))";

    private final Supplier<Map<String, RecurringMessage>> byName;

    /// @param beans called at the first use, because a declaration may depend on the outbox
    public DeclaredSchedules(Supplier<List<RecurringMessage>> beans) {
        this.byName = SingletonSupplier.of(() -> index(beans.get()));
    }

    private static Map<String, RecurringMessage> index(List<RecurringMessage> beans) {
        var byName = new TreeMap<String, RecurringMessage>();
        for (var bean : beans) {
            if (byName.put(bean.name(), bean) != null) {
                throw new SetupException(
                        "Two RecurringMessage beans have the schedule %s: rename one.".formatted(bean.name()));
            }
        }
        return byName;
    }

    public Collection<RecurringMessage> all() {
        return byName.get().values();
    }

    boolean has(@Nullable String name) {
        return name != null && byName.get().containsKey(name);
    }

    /// @throws ScheduleRefusedException if this instance declares the name, so that the schedule must not end
    void requireUndeclared(@Nullable String name) {
        if (has(name)) {
            throw new ScheduleRefusedException(
                    "The code declares %s, so a start would bring it back: pause it, or remove its bean."
                            .formatted(name));
        }
    }

    String[] names() {
        return byName.get().keySet().toArray(String[]::new);
    }
}
