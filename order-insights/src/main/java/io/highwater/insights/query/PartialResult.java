package io.highwater.insights.query;

import io.highwater.insights.model.DurationHistogram;
import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Sales;
import io.highwater.insights.model.Totals;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// The result of an [InsightsQuery] for some of the partitions. Parts that were not requested are empty.
///
/// @param pieces the shipped quantities by SKU
/// @param outcomes the saga durations by outcome
public record PartialResult(
        Totals totals,
        Map<String, DurationHistogram> outcomes,
        Map<Instant, Sales> minutes,
        Map<String, Long> pieces,
        List<Fact.Placement> openOrders) {
    static final PartialResult NONE = new PartialResult(Totals.NONE, Map.of(), Map.of(), Map.of(), List.of());

    /// Returns only the open orders, which are all that a customer may see.
    public PartialResult onlyOpenOrders() {
        return new PartialResult(Totals.NONE, Map.of(), Map.of(), Map.of(), openOrders);
    }

    PartialResult plus(PartialResult other) {
        return new PartialResult(
                totals.plus(other.totals),
                sum(outcomes, other.outcomes, DurationHistogram::plus),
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
