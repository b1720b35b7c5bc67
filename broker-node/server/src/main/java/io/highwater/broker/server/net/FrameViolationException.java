package io.highwater.broker.server.net;

/// Thrown when a connection's input is not a valid Kafka frame. The connection must be closed, because the start of the
/// next frame is unknown.
final class FrameViolationException extends Exception {
    FrameViolationException(String message) {
        super(message);
    }
}
