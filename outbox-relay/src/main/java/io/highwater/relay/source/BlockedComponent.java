package io.highwater.relay.source;

/// Where the rows of a source are held up.
public enum BlockedComponent {
    /// An operator has paused the source.
    SOURCE,
    /// PostgreSQL is down, refuses the relay, or makes it wait for a transaction.
    DATABASE,
    /// The table, its publication or a privilege is missing.
    OUTBOX,
    /// Another relay reads the source.
    STANDBY,
    /// The engine starts, or has failed.
    ENGINE,
    /// A row's topic does not exist.
    TOPIC,
    /// The cluster is down, or refuses the relay.
    BROKER,
    /// The source's name or its slot belongs to another database.
    CONFLICT
}
