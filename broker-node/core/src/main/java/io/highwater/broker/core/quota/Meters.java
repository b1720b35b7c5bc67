package io.highwater.broker.core.quota;

import io.highwater.broker.core.limit.Budget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The meters of clients that have a quota. Clients choose their own names, so their number is unbounded: meters that
/// have been idle long enough are evicted when space is needed, and a memory budget limits the rest.
///
/// Thread-safety: none; has one owner.
///
/// @param <K> the key that identifies a client
/// @param <M> the meter type
public final class Meters<K, M extends Meter> {
    private static final int ROOM = 1_024;

    /// Heap overhead of a meter in bytes, excluding the characters of its key.
    private static final int METER_BYTES = 400;

    private static final long MIN_MS_BETWEEN_SEARCHES = 1_000;

    private final Map<K, Entry<M>> meters = new HashMap<>();
    private final Supplier<M> newMeter;
    private final Budget budget;
    private int tidyAt = ROOM;
    private long nextSearchMs = Long.MIN_VALUE;

    private record Entry<M>(M meter, String owner, long bytes) {}

    /// Creates meters without a memory limit.
    public Meters(Supplier<M> newMeter) {
        this(newMeter, Budget.unlimited());
    }

    public Meters(Supplier<M> newMeter, Budget budget) {
        this.newMeter = newMeter;
        this.budget = budget;
    }

    /// Returns the meter for `key`, creating it if needed. Only for keys that clients cannot choose.
    public M of(K key, long nowMs) {
        var known = meters.get(key);
        return known == null ? create(key, Budget.ANONYMOUS, 0, nowMs) : known.meter();
    }

    /// Returns or creates the meter for a key that `owner` has chosen, or empty if that user's budget is full.
    ///
    /// @param keyLength the key's length in characters
    public Optional<M> of(K key, String owner, int keyLength, long nowMs) {
        var known = meters.get(key);
        if (known != null) {
            return Optional.of(known.meter());
        }
        long bytes = METER_BYTES + 2L * keyLength;
        if (!budget.hasRoom(owner, bytes) && nowMs >= nextSearchMs) {
            nextSearchMs = nowMs + MIN_MS_BETWEEN_SEARCHES;
            tidy(nowMs);
        }
        return budget.tryTake(owner, bytes) ? Optional.of(create(key, owner, bytes, nowMs)) : Optional.empty();
    }

    public int size() {
        return meters.size();
    }

    private M create(K key, String owner, long bytes, long nowMs) {
        if (meters.size() >= tidyAt) {
            tidy(nowMs);
        }
        var created = newMeter.get();
        meters.put(key, new Entry<>(created, owner, bytes));
        return created;
    }

    private void tidy(long nowMs) {
        for (var all = meters.values().iterator(); all.hasNext(); ) {
            var entry = all.next();
            if (entry.meter().isForgettable(nowMs)) {
                all.remove();
                budget.add(entry.owner(), -entry.bytes());
            }
        }
        // Doubling keeps the amortized clean-up cost per new client constant.
        tidyAt = Math.max(ROOM, 2 * meters.size());
    }
}
