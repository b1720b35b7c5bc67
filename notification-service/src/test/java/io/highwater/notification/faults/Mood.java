package io.highwater.notification.faults;

/// The failure modes of [LocalProviders].
enum Mood {
    WELL,
    /// Accepts the message, but responds after the timeout.
    SLOW,
    /// Rejects the message with `503`.
    FAILING,
    /// Neither accepts the message nor responds.
    SILENT,
    /// Rejects the message with `429` and `Retry-After: 1`.
    BUSY,
    /// The port is closed.
    GONE
}
