package io.highwater.insights.query;

import io.highwater.insights.model.Durations;
import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Sales;
import io.highwater.insights.model.Totals;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// What some partitions contribute to the answer to a [Question]. What was not asked for is empty.
///
/// @param pieces   by SKU
/// @param outcomes by the outcome of the saga
public record Share(
        Totals totals,
        Map<String, Durations> outcomes,
        Map<Instant, Sales> minutes,
        Map<String, Long> pieces,
        List<Fact.Placement> openOrders) {
    static final Share NONE = new Share(Totals.NONE, Map.of(), Map.of(), Map.of(), List.of());

    /// What a customer may see.
    public Share onlyOpenOrders() {
        return new Share(Totals.NONE, Map.of(), Map.of(), Map.of(), openOrders);
    }

    Share plus(Share other) {
        return new Share(
                totals.plus(other.totals),
                sum(outcomes, other.outcomes, Durations::plus),
                sum(minutes, other.minutes, Sales::plus),
                sum(pieces, other.pieces, Long::sum),
                Stream.concat(openOrders.stream(), other.openOrders.stream()).toList());
    }

    private static <K extends Comparable<K>, V> Map<K, V> sum(Map<K, V> one, Map<K, V> other, BinaryOperator<V> plus) {
        var sum = new TreeMap<>(one);
        other.forEach((key, value) -> sum.merge(key, value, plus));
        return sum;
    }
}
