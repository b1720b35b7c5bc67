package io.highwater.ledger;

/// A correction that makes one [Entry] consistent with the Kafka log. Repairs are idempotent, except that each retry of
/// a saga resends its command.
public interface Repair {
    /// Returns the key of the entry to repair.
    String key();

    /// Describes the repair's effect, for the operator and the audit log.
    String describe();
}
