package io.highwater.console.audit;

import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Remembers the results of the latest forms, so that a form that is sent again gets the first answer.
///
/// Thread-safety: any thread.
final class Submissions {
    private static final int REMEMBERED = 500;

    private final LinkedHashMap<UUID, Slot> slots = new LinkedHashMap<>();

    /// Runs the work unless it has succeeded for this form. A repetition waits for an attempt that is under way.
    @SuppressWarnings("unchecked") // An id covers the form's address, and thus the type of its result.
    <T> T once(Submission form, Supplier<T> work) {
        return (T) slotOf(form.id()).fill(work);
    }

    private synchronized Slot slotOf(UUID id) {
        if (slots.size() > REMEMBERED) {
            slots.pollFirstEntry();
        }
        return slots.computeIfAbsent(id, _ -> new Slot());
    }

    private static final class Slot {
        private @Nullable Object result;

        synchronized Object fill(Supplier<?> work) {
            if (result == null) {
                result = work.get();
            }
            return result;
        }
    }
}
