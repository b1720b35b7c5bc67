package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.metadata.RegisterControllerRecord;
import io.highwater.broker.protocol.metadata.UnregisterControllerRecord;
import io.highwater.broker.protocol.wire.ApiMessage;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The controller registration records that Apache Kafka has written. Highwater does not use them, but preserves them
/// so that Apache Kafka can run on the same data again.
final class ControllerRegistrations {
    private final Map<Integer, ApiMessage> byKey;

    ControllerRegistrations() {
        this.byKey = new LinkedHashMap<>();
    }

    ControllerRegistrations(ControllerRegistrations other) {
        this.byKey = new LinkedHashMap<>(other.byKey);
    }

    Collection<ApiMessage> all() {
        return Collections.unmodifiableCollection(byKey.values());
    }

    /// Applies a controller's registration or unregistration, and ignores other records.
    void apply(ApiMessage record) {
        switch (record) {
            case RegisterControllerRecord node -> byKey.put(node.controllerId(), node);
            case UnregisterControllerRecord node -> byKey.remove(node.controllerId());
            default -> {}
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ControllerRegistrations records && byKey.equals(records.byKey);
    }

    @Override
    public int hashCode() {
        return byKey.hashCode();
    }

    @Override
    public String toString() {
        return byKey.size() + " kept records";
    }
}
