package io.highwater.outbox;

/// The outcome of cancelling or replacing the latest scheduled message with a given name. It is final once the caller's
/// transaction commits.
public enum CancelResult {
    /// The message was waiting or paused, and will not be published. A recurring schedule has ended.
    CANCELLED,

    /// The message was already moved to the outbox, and is published.
    TOO_LATE,

    /// No message with this name is waiting: none was scheduled, it was already cancelled, or it was sent longer
    /// ago than `highwater.outbox.scheduling.name-retention`.
    NOT_FOUND
}
