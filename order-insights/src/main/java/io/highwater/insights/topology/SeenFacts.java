package io.highwater.insights.topology;

import io.highwater.insights.model.Fact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Objects;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueStore;

/// Which facts of each order were counted. A value has a bit for each kind of fact, and above them the day of the
/// newest, since 1970. An earlier release wrote only the bits.
record SeenFacts(KeyValueStore<String, Integer> store) {
    /// Where a sweep begins: before every id.
    static final String FIRST = "0";

    /// The day of the newest fact that was forgotten. The key sorts before [#FIRST].
    private static final String FORGOTTEN = "#forgotten";

    private static final int BITS = 3;
    private static final int FACTS = (1 << BITS) - 1;

    /// Returns false when the fact was there before.
    ///
    /// @param now stands in for a day that is not known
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

    /// Whether the fact may have been counted and forgotten since.
    boolean isInDoubt(Fact fact) {
        return day(fact.at()) <= get(FORGOTTEN) && (get(fact.orderId().toString()) & bit(fact)) == 0;
    }

    /// Looks at up to `limit` orders, and forgets those without a fact on the day of `keepFrom` or later.
    ///
    /// @return where the next sweep goes on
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
