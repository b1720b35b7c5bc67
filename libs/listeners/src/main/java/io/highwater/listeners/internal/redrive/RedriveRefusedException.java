package io.highwater.listeners.internal.redrive;

/// Says why a dead letter cannot be redriven. The message is stored, so it must quote nothing of the record.
@SuppressWarnings("serial")
final class RedriveRefusedException extends RuntimeException {

    RedriveRefusedException(String reason) {
        super(reason);
    }
}
