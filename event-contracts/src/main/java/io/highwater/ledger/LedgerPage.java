package io.highwater.ledger;

import java.time.Instant;
import java.util.List;

/// A page of ledger entries, sorted by key.
///
/// @param keptSince clean-up may have deleted the rows of orders placed before this time; the epoch if clean-up is off
public record LedgerPage<E>(List<E> items, Instant keptSince) {
    /// The maximum number of entries per request.
    public static final int MAX_ITEMS = 1_000;
}
