package io.highwater.broker.core.group.membership;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The epoch and the assignment that a member reports in a heartbeat.
///
/// @param owned the units that the member owns; null if unchanged since its last report
public record ReportedAssignment<U>(int epoch, @Nullable Set<U> owned) {
    boolean mayOwnAny(Set<U> units) {
        return !units.isEmpty() && (owned == null || units.stream().anyMatch(owned::contains));
    }
}
