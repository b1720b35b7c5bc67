package io.highwater.listeners.internal.retry;

import java.time.Duration;
/// Signals that a handler has requested a later redelivery with `Acknowledgment.nack`, which uses up no attempt.

@SuppressWarnings("serial")
public final class NackException extends RuntimeException {
    private final Duration sleep;

    public NackException(Duration sleep) {
        super("the listener has called nack()");
        this.sleep = sleep;
    }

    Duration sleep() {
        return sleep;
    }
}
