package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.protocol.ErrorCode;

/// Thrown when another node rejects this one as a member of its quorum.
final class RefusedByPeerException extends RuntimeException {
    private final ErrorCode error;

    RefusedByPeerException(ErrorCode error) {
        super("refused with " + error);
        this.error = error;
    }

    ErrorCode error() {
        return error;
    }
}
