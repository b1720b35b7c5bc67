package io.highwater.outbox.scheduling;

/// Thrown when an action on a scheduled message is not possible. Nothing was changed, and the message says why.
public final class ScheduleRefusedException extends RuntimeException {
    public ScheduleRefusedException(String message) {
        super(message);
    }
}
