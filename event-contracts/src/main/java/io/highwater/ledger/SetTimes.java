package io.highwater.ledger;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Treats the timestamp of a credit limit or stock count as its version, despite clock skew between instances.
public final class SetTimes {
    /// An expected version that matches every version, for a repair that no request can have followed.
    public static final Instant ANY = Instant.parse("9999-12-31T00:00:00Z");

    private SetTimes() {}

    /// Returns a request timestamp that is later than `previous`. A lagging clock is advanced by whole seconds, so
    /// that the fractional part still distinguishes the request from one that was lost in a restore.
    public static Instant next(Instant previous, Instant now) {
        return now.isAfter(previous)
                ? now
                : now.plusSeconds(Duration.between(now, previous).toSeconds() + 1);
    }

    /// Returns whether a request updated the row after the limit, count or shipment that a repair applies.
    ///
    /// @param expected the row's version if no request updated it; null if unknown, as for a manual repair
    /// @param repaired the repair's timestamp, used only if `expected` is null
    public static boolean isSetLater(Instant stored, @Nullable Instant expected, Instant repaired) {
        return expected == null ? stored.isAfter(repaired) : !stored.equals(expected) && !expected.equals(ANY);
    }
}
