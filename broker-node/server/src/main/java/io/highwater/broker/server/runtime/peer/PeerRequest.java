package io.highwater.broker.server.runtime.peer;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import java.util.function.BiFunction;

/// A question to another node.
///
/// @param reader    the generated `read` of the answer
/// @param timeoutMs how long to wait for the answer, connecting included
/// @param <R>       the answer
public record PeerRequest<R extends Message>(
        ApiKey key, short version, Message body, BiFunction<MessageReader, Short, R> reader, int timeoutMs) {
    /// Whether the other node may hold its answer back: for records, for replicas, or for the end of a transaction.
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
