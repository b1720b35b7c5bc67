package io.highwater.ledger;

import java.time.Instant;
import java.util.List;

/// Entries in the order of their keys.
///
/// @param keptSince the clean-up may have deleted the rows of orders that were placed earlier; the epoch if it is off
public record LedgerPage<E>(List<E> items, Instant keptSince) {
    /// The most entries of one request.
    public static final int MAX_ITEMS = 1_000;
}
