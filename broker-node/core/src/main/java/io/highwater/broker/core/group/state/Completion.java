package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.ErrorCode;

/// A callback for the result of an append.
@FunctionalInterface
public interface Completion {
    /// Receives the result: [ErrorCode#NONE], or an error that is already mapped for group members.
    void done(ErrorCode error, long nowMs);

    /// Called instead of [#done] when the append has failed although its records are in the leader's log.
    default void unreplicated(ErrorCode error, long nowMs) {
        done(error, nowMs);
    }
}
