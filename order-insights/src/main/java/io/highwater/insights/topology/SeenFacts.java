package io.highwater.insights.topology;

import io.highwater.insights.model.Fact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Objects;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueStore;

/// Records which facts of each order were counted. A value has one bit per kind of fact, and in the higher bits the
/// epoch day of the newest fact. Values written by an earlier release have no day.
record SeenFacts(KeyValueStore<String, Integer> store) {
    /// The start key of a sweep, which sorts before every order id.
    static final String FIRST = "0";

    /// The key that stores the day of the newest evicted fact. It sorts before [#FIRST], so sweeps skip it.
    private static final String FORGOTTEN = "#forgotten";

    private static final int BITS = 3;
    private static final int FACTS = (1 << BITS) - 1;

    /// Records the fact; returns false if it is a duplicate.
    ///
    /// @param now supplies the day for a stored value that has none
    boolean add(Fact fact, Instant now) {
        String order = fact.orderId().toString();
        int before = get(order);
        if ((before & bit(fact)) != 0) {
            return false;
        }
        int dayBefore = before == 0 ? 0 : dayIn(before, now);
        store.put(order, value(Math.max(dayBefore, day(fact.at())), before | bit(fact)));
        return true;
    }

    /// Whether the fact may have been counted and since evicted.
    boolean isInDoubt(Fact fact) {
        return day(fact.at()) <= get(FORGOTTEN) && (get(fact.orderId().toString()) & bit(fact)) == 0;
    }

    /// Checks up to `limit` orders, and evicts those whose newest fact is older than the day of `keepFrom`.
    ///
    /// @return the key at which the next sweep continues
    String sweep(String from, int limit, Instant keepFrom, Instant now) {
        var entries = new ArrayList<KeyValue<String, Integer>>();
        try (var range = store.range(from, null)) {
            while (entries.size() < limit && range.hasNext()) {
                entries.add(range.next());
            }
        }
        for (var entry : entries) {
            int day = dayIn(entry.value, now);
            if (day < day(keepFrom)) {
                store.delete(entry.key);
                store.put(FORGOTTEN, Math.max(day, get(FORGOTTEN)));
            } else if (entry.value <= FACTS) {
                store.put(entry.key, value(day, entry.value));
            }
        }
        return entries.size() < limit ? FIRST : entries.getLast().key;
    }

    private int get(String key) {
        return Objects.requireNonNullElse(store.get(key), 0);
    }

    private static int bit(Fact fact) {
        return switch (fact) {
            case Fact.Placement _ -> 1;
            case Fact.Ending _ -> 2;
            case Fact.Refund _ -> 4;
        };
    }

    private static int value(int day, int facts) {
        return day << BITS | (facts & FACTS);
    }

    private static int dayIn(int value, Instant now) {
        return value > FACTS ? value >> BITS : day(now);
    }

    private static int day(Instant time) {
        return (int) Duration.ofSeconds(time.getEpochSecond()).toDays();
    }
}
