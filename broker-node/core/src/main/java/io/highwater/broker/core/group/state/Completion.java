package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.ErrorCode;
/// Continues after an append.

@FunctionalInterface
public interface Completion {
    /// `error` is [ErrorCode#NONE], or the reason in the words that the members' clients understand.
    void done(ErrorCode error, long nowMs);
}
