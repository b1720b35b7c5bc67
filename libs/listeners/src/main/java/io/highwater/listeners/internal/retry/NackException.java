package io.highwater.listeners.internal.retry;

import java.time.Duration;
/// Signals that a handler has requested a later redelivery, as with `Acknowledgment.nack`. It uses up no attempt.

@SuppressWarnings("serial")
public final class NackException extends RuntimeException {
    private final Duration sleep;

    public NackException(Duration sleep) {
        this("the listener has called nack()", sleep);
    }

    public NackException(String reason, Duration sleep) {
        super(reason);
        this.sleep = sleep;
    }

    Duration sleep() {
        return sleep;
    }
}
