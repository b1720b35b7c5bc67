package io.highwater.outbox.housekeeping;

import io.highwater.outbox.outage.Failure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Deletes rows that ended long ago, so that a database does not grow for ever. Each transaction deletes a small
/// portion and stays short. Declared as a bean, it is run hourly by the [CleanupJob].
///
/// @param rows    what they are, for the log
/// @param keep    how long they stay; 0 or less is for ever
/// @param portion deletes the oldest
public record Expiry(String rows, Duration keep, Clock clock, Portion portion) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);
    private static final int PORTION = 1_000;
    private static final Duration SHORTEST = Duration.ofDays(14);

    /// One transaction. Its statement selects rows by an array, `ctid = ANY (ARRAY(SELECT ctid …))`: for `IN`,
    /// PostgreSQL expects so many rows that it reads the whole table for each portion.
    @FunctionalInterface
    public interface Portion {
        /// @return how many rows were deleted, `limit` at most
        int delete(Instant before, int limit);
    }

    /// For rows by which a repeated message is recognised, after the inbox has forgotten it.
    ///
    /// @param setting its name
    /// @throws IllegalArgumentException when `keep` is neither 0 nor at least 14 days
    public static void requireLongerThanInbox(String setting, Duration keep) {
        if (!keep.isZero() && keep.compareTo(SHORTEST) < 0) {
            throw new IllegalArgumentException(
                    "%s must be 0 or at least %s days".formatted(setting, SHORTEST.toDays()));
        }
    }

    /// No row from this time or later has been deleted under this `keep`; the epoch if rows stay for ever.
    public Instant keptSince() {
        return keep.isPositive() ? clock.instant().minus(keep) : Instant.EPOCH;
    }

    /// This expiry with each portion run by `transactions`.
    public Expiry committedBy(TransactionOperations transactions) {
        return new Expiry(
                rows,
                keep,
                clock,
                (before, limit) -> transactions.execute(transaction -> portion.delete(before, limit)));
    }

    /// Does nothing while the database is down: the next run will do.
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

    /// Returns how many rows were deleted.
    long deleteAll() {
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
