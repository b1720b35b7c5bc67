package io.highwater.relay.continuity;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// An offset of Debezium's PostgreSQL connector.
public record SourceOffset(Map<String, ?> fields) {
    /// Whether the snapshot has more rows after this offset.
    public boolean isInSnapshot() {
        return fields.containsKey("snapshot") && !Boolean.TRUE.equals(fields.get("snapshot_completed"));
    }

    /// Whether every transaction that committed before `lsn` precedes this offset. The stream is in commit order,
    /// and a transaction with a change at or after `lsn` committed after it.
    boolean hasPassed(long lsn) {
        return !isInSnapshot() && reach() >= lsn;
    }

    /// Returns the highest LSN in this offset, or 0 if it has none.
    public long reach() {
        return Stream.of("lsn", "lsn_proc", "lsn_commit")
                .mapToLong(this::number)
                .max()
                .orElseThrow();
    }

    /// Returns the transaction id, or 0 outside a transaction.
    public long xid() {
        return number("txId");
    }

    /// Returns the commit time of the offset's transaction.
    public Instant commitTime() {
        return Instant.EPOCH.plusNanos(number("ts_usec") * 1000);
    }

    private long number(String name) {
        return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }

    /// Returns the offset's checkpoint, or empty if a relay without checkpoints stored the offset.
    public Optional<Checkpoint> checkpoint() {
        return Checkpoint.in(fields);
    }
}
