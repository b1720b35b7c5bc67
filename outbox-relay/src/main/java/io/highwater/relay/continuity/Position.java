package io.highwater.relay.continuity;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A position of Debezium's PostgreSQL connector.
public record Position(Map<String, ?> fields) {
    /// Whether the snapshot has more rows after this position.
    public boolean isInSnapshot() {
        return fields.containsKey("snapshot") && !Boolean.TRUE.equals(fields.get("snapshot_completed"));
    }

    /// Whether every transaction that committed before `lsn` is behind this position. The stream is in commit order,
    /// and a transaction with a change at or after `lsn` committed after it.
    boolean hasPassed(long lsn) {
        return !isInSnapshot()
                && Stream.of("lsn", "lsn_proc", "lsn_commit")
                        .anyMatch(name -> fields.get(name) instanceof Number reached && reached.longValue() >= lsn);
    }

    /// Empty for a position that a relay without checkpoints has stored.
    public Optional<Checkpoint> checkpoint() {
        return Checkpoint.in(fields);
    }
}
