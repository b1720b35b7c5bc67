package io.highwater.outbox;

/// What became of the latest message of a name, when it was to be cancelled or replaced. The answer holds once the
/// caller's transaction commits.
public enum CancelResult {
    /// The message was waiting, and will not be published.
    CANCELLED,

    /// The message has gone into the outbox, so it is published.
    TOO_LATE,

    /// No message waits under the name: there was none, it was cancelled before, or it was sent longer ago than
    /// `highwater.outbox.scheduling.name-retention`.
    NOT_FOUND
}
