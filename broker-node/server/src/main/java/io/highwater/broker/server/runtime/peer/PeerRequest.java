package io.highwater.broker.server.runtime.peer;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import java.util.function.BiFunction;

/// A request to another node.
///
/// @param reader the generated `read` method of the response class
/// @param timeoutMs the timeout for the response, including the time to connect
/// @param <R> the response type
public record PeerRequest<R extends Message>(
        ApiKey key, short version, Message body, BiFunction<MessageReader, Short, R> reader, int timeoutMs) {
    /// Whether the other node may delay its response to wait for records, replication, or the end of a transaction.
    public boolean mayWait() {
        return switch (key) {
            case FETCH,
                    PRODUCE,
                    WRITE_TXN_MARKERS,
                    ADD_PARTITIONS_TO_TXN,
                    INITIALIZE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE,
                    WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE -> true;
            default -> false;
        };
    }
}
