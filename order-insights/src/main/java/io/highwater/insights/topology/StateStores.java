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

/// What each partition keeps in RocksDB, and in a changelog topic of the same name.
public final class StateStores {
    /// By order: its [SeenFacts].
    static final String SEEN = "seen";

    /// By customer and order: the half of a saga that waits for the other. The placements are the open orders.
    public static final String HALVES = "halves";

    /// [io.highwater.insights.model.Sales] in windows of a minute, under the key [#ALL].
    public static final String MINUTES = "minutes";

    /// By SKU: shipped pieces in windows of a minute.
    public static final String ITEMS = "items";

    /// By outcome: the [io.highwater.insights.model.DurationHistogram] of sagas.
    public static final String OUTCOMES = "outcomes";

    /// [io.highwater.insights.model.Totals] under the key [#ALL].
    public static final String TOTALS = "totals";

    public static final String ALL = "all";
    public static final Duration WINDOW = Duration.ofMinutes(1);
    public static final Duration MINUTES_KEPT = Duration.ofDays(7);
    public static final Duration ITEMS_KEPT = Duration.ofHours(1);

    /// Windows expire by stream time, which may be ahead of the clock.
    private static final Duration MARGIN = Duration.ofHours(1);

    private StateStores() {}

    /// Sums are cached, so that a changelog gets one record for each commit instead of one for each event.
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
