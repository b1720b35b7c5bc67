package io.highwater.broker.server.runtime.controller;

/// Thrown when this node does not lead the quorum, or lost the leadership before an operation was committed. In the
/// second case the next leader may still commit it.
public final class NotControllerException extends RuntimeException {
    NotControllerException(String reason) {
        super(reason);
    }
}
