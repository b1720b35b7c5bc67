package io.highwater.ledger;

/// Brings one [Entry] to what the log says. A repair that is sent twice takes effect once, except that each
/// retry of a saga sends its command again.
public interface Repair {
    /// That of its entry.
    String key();

    /// What it does, for the operator and the audit.
    String describe();
}
