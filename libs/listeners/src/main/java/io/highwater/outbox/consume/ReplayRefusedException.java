package io.highwater.outbox.consume;

/// Says why a group cannot be replayed. Nothing has changed.
@SuppressWarnings("serial")
public class ReplayRefusedException extends RuntimeException {
    public ReplayRefusedException(String reason) {
        super(reason);
    }
}
