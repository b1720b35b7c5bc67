package io.highwater.broker.core.group.membership;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a member says about its progress in a heartbeat.
///
/// @param owned what it uses; null when that has not changed since it last said so
public record ReportedAssignment<U>(int epoch, @Nullable Set<U> owned) {
    boolean mayOwnAny(Set<U> units) {
        return !units.isEmpty() && (owned == null || units.stream().anyMatch(owned::contains));
    }
}
