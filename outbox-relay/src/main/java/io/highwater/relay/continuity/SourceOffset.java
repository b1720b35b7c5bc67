package io.highwater.relay.continuity;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// An offset of Debezium's PostgreSQL connector.
public record SourceOffset(Map<String, ?> fields) {
    /// Whether the snapshot has more rows after this position.
    public boolean isInSnapshot() {
        return fields.containsKey("snapshot") && !Boolean.TRUE.equals(fields.get("snapshot_completed"));
    }

    /// Whether every transaction that committed before `lsn` is behind this position. The stream is in commit order,
    /// and a transaction with a change at or after `lsn` committed after it.
    boolean hasPassed(long lsn) {
        return !isInSnapshot() && reach() >= lsn;
    }

    /// The furthest place in the log that it names; 0 if none.
    public long reach() {
        return Stream.of("lsn", "lsn_proc", "lsn_commit")
                .mapToLong(this::number)
                .max()
                .orElseThrow();
    }

    /// The id of its transaction; 0 if it is in none.
    public long xid() {
        return number("txId");
    }

    /// When that transaction committed.
    public Instant commitTime() {
        return Instant.EPOCH.plusNanos(number("ts_usec") * 1000);
    }

    private long number(String name) {
        return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }

    /// Empty for a position that a relay without checkpoints has stored.
    public Optional<Checkpoint> checkpoint() {
        return Checkpoint.in(fields);
    }
}
