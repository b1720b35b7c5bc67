package io.highwater.insights.topology;

import java.time.Duration;
import java.util.List;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;

/// The state stores of each partition, kept in RocksDB and backed by changelog topics that are named after them.
public final class StateStores {
    /// The store of [SeenFacts], keyed by order.
    static final String SEEN = "seen";

    /// The store of unjoined placements (the open orders) and endings, keyed by customer and order.
    public static final String HALVES = "halves";

    /// The store of [io.highwater.insights.model.Sales] in one-minute windows, under the key [#ALL].
    public static final String MINUTES = "minutes";

    /// The store of shipped quantities in one-minute windows, keyed by SKU.
    public static final String ITEMS = "items";

    /// The store of each saga outcome's [io.highwater.insights.model.DurationHistogram].
    public static final String OUTCOMES = "outcomes";

    /// The store of [io.highwater.insights.model.Totals], under the key [#ALL].
    public static final String TOTALS = "totals";

    public static final String ALL = "all";
    public static final Duration WINDOW = Duration.ofMinutes(1);
    public static final Duration MINUTES_KEPT = Duration.ofDays(7);
    public static final Duration ITEMS_KEPT = Duration.ofHours(1);

    /// Extra retention, because windows expire by stream time, which may be ahead of the wall clock.
    private static final Duration MARGIN = Duration.ofHours(1);

    private StateStores() {}

    /// Returns the store builders. With caching, a sum is written to its changelog per commit, not per event.
    static List<StoreBuilder<?>> all() {
        return List.of(
                table(SEEN, Serdes.Integer()),
                table(HALVES, StoreSerdes.HALF),
                table(OUTCOMES, StoreSerdes.DURATIONS),
                table(TOTALS, StoreSerdes.TOTALS),
                windows(MINUTES, MINUTES_KEPT, StoreSerdes.SALES),
                windows(ITEMS, ITEMS_KEPT, Serdes.Long()));
    }

    static long windowStartMs(long timeMs) {
        return timeMs - timeMs % WINDOW.toMillis();
    }

    static <V> void add(KeyValueStore<String, V> store, String key, V value, BinaryOperator<V> plus) {
        V before = store.get(key);
        store.put(key, before == null ? value : plus.apply(before, value));
    }

    static <V> void add(WindowStore<String, V> store, String key, long timeMs, V value, BinaryOperator<V> plus) {
        V before = store.fetch(key, windowStartMs(timeMs));
        store.put(key, before == null ? value : plus.apply(before, value), windowStartMs(timeMs));
    }

    private static StoreBuilder<?> table(String name, Serde<?> values) {
        return Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(name), Serdes.String(), values)
                .withCachingEnabled();
    }

    private static StoreBuilder<?> windows(String name, Duration kept, Serde<?> values) {
        return Stores.windowStoreBuilder(
                        Stores.persistentWindowStore(name, kept.plus(MARGIN), WINDOW, false), Serdes.String(), values)
                .withCachingEnabled();
    }
}
