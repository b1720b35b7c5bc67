package io.highwater.outbox.consume.internal.failure;

import java.time.Duration;
/// A handler has asked by `Acknowledgment.nack` to get its message again later. That uses up none of its attempts.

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
