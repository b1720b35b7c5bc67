package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.wire.ApiMessage;
import io.highwater.broker.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/// One record of `__consumer_offsets`.
///
/// @param key a generated `…Key` message
/// @param value the matching generated `…Value` message, or null for a tombstone
public record CoordinatorRecord(ApiMessage key, @Nullable Message value) {
    public static CoordinatorRecord tombstone(ApiMessage key) {
        return new CoordinatorRecord(key, null);
    }
}
