package io.highwater.relay.source;

/// The component that blocks the rows of a source.
public enum BlockedComponent {
    /// An operator has paused the source.
    SOURCE,
    /// PostgreSQL is down, rejects the relay, or blocks it on an open transaction.
    DATABASE,
    /// The table, its publication or a privilege is missing.
    OUTBOX,
    /// Another relay reads the source.
    STANDBY,
    /// The engine is starting or has failed.
    ENGINE,
    /// A topic is missing or forbidden. Its rows are held, and the other rows flow.
    TOPIC,
    /// The cluster is down, or rejects the relay.
    BROKER,
    /// The source's name or its slot belongs to another database.
    CONFLICT
}
