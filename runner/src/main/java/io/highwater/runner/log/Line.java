package io.highwater.runner.log;

import java.time.Instant;

/// A parsed line of a process's log.
///
/// @param text the line as the process wrote it
/// @param time the line's timestamp, or that of the previous line if it has none
/// @param correlationId the full id; empty if the line belongs to no business process
/// @param message the text without timestamp, level and details
public record Line(String process, String text, Instant time, Kind kind, String correlationId, String message) {
    /// The severity of a line, which decides whether and how it is shown.
    public enum Kind {
        /// Routine output of the brokers, PostgreSQL and Redis.
        ROUTINE,
        INFO,
        WARN,
        ERROR,
        /// A line in no known format, such as a stack trace, JSON, or a JVM crash message.
        UNKNOWN
    }
}
