package io.highwater.order.admission;

import java.time.Instant;

/// Counts the orders of all instances that are neither shipped nor rejected.
public interface OpenOrderCounter {
    long countPlacedSince(Instant time);
}
