package io.highwater.outbox.housekeeping;

import io.highwater.outbox.internal.outage.Failure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Deletes rows that are older than their retention, in small batches with one short transaction each. If it is
/// declared as a bean, the [CleanupJob] runs it hourly.
///
/// @param rows a description of the rows, for the log
/// @param keep the retention; 0 or less is forever
/// @param portion deletes one batch of the oldest rows
public record Expiry(String rows, Duration keep, Clock clock, Portion portion) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);
    private static final int PORTION = 1_000;
    private static final Duration SHORTEST = Duration.ofDays(14);

    /// Deletes one batch in one transaction. Select the rows with an array, `ctid = ANY (ARRAY(SELECT ctid …))`:
    /// with `IN`, PostgreSQL overestimates the row count and scans the whole table for each batch.
    @FunctionalInterface
    public interface Portion {
        /// @return the number of deleted rows, at most `limit`
        int delete(Instant before, int limit);
    }

    /// Validates the retention of rows that detect a duplicate message after its inbox row is deleted.
    ///
    /// @param setting the name of the setting, for the error message
    /// @throws IllegalArgumentException if `keep` is neither 0 nor at least 14 days
    public static void requireLongerThanInbox(String setting, Duration keep) {
        if (!keep.isZero() && keep.compareTo(SHORTEST) < 0) {
            throw new IllegalArgumentException(
                    "%s must be 0 or at least %s days".formatted(setting, SHORTEST.toDays()));
        }
    }

    /// Returns the time since which all rows are retained under this `keep`; the epoch if rows are kept forever.
    public Instant keptSince() {
        return keep.isPositive() ? clock.instant().minus(keep) : Instant.EPOCH;
    }

    /// Returns a copy that runs each batch through `transactions`.
    public Expiry committedBy(TransactionOperations transactions) {
        return new Expiry(
                rows,
                keep,
                clock,
                (before, limit) -> transactions.execute(transaction -> portion.delete(before, limit)));
    }

    /// Deletes all expired rows. A database outage is ignored, because the next run catches up.
    @Override
    public void run() {
        try {
            var total = deleteAll();
            if (total > 0) {
                LOG.atInfo().addKeyValue("count", total).log("deleted {} old {}", total, rows);
            }
        } catch (RuntimeException e) {
            if (Failure.of(e) != Failure.INFRASTRUCTURE) {
                throw e;
            }
        }
    }

    /// Deletes all expired rows, and returns their number.
    private long deleteAll() {
        if (!keep.isPositive()) {
            return 0;
        }
        var before = keptSince();
        var total = 0L;
        int deleted;
        do {
            deleted = portion.delete(before, PORTION);
            total += deleted;
        } while (deleted == PORTION);
        return total;
    }
}
