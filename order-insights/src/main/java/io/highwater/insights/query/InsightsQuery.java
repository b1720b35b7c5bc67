package io.highwater.insights.query;

import io.highwater.insights.model.DurationHistogram;
import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Sales;
import io.highwater.insights.model.Totals;
import io.highwater.insights.topology.SagaJoinProcessor;
import io.highwater.insights.topology.StateStores;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/// The optional parts of a query. Totals and saga outcomes are always returned.
public record InsightsQuery(Optional<Span> minutes, Optional<Span> pieces, Optional<Page> openOrders) {
    public static final InsightsQuery TOTALS = new InsightsQuery(Optional.empty(), Optional.empty(), Optional.empty());

    /// Selects the windows that start between `from` and `to`, both inclusive.
    public record Span(Instant from, Instant to) {
        public Span {
            if (from.toEpochMilli() < 0 || from.toEpochMilli() > to.toEpochMilli()) {
                throw new IllegalArgumentException("a span's start must not be before 1970 or after its end");
            }
        }
    }

    /// A page of one customer's open orders, sorted by their time-ordered ids.
    public record Page(String userId, Optional<UUID> after, int limit) {}

    public InsightsQuery withMinutes(Span span) {
        return new InsightsQuery(Optional.of(span), pieces, openOrders);
    }

    public InsightsQuery withPieces(Span span) {
        return new InsightsQuery(minutes, Optional.of(span), openOrders);
    }

    public InsightsQuery withOpenOrders(Page page) {
        return new InsightsQuery(minutes, pieces, Optional.of(page));
    }

    /// @throws InvalidStateStoreException if the partition is not on this instance, or is being restored
    PartialResult askOf(LocalPartition partition) {
        return new PartialResult(
                Objects.requireNonNullElse(
                        partition.<Totals>table(StateStores.TOTALS).get(StateStores.ALL), Totals.NONE),
                outcomesOf(partition),
                minutes.map(span -> minutesOf(partition, span)).orElse(Map.of()),
                pieces.map(span -> piecesOf(partition, span)).orElse(Map.of()),
                openOrders.map(page -> openOrdersOf(partition, page)).orElse(List.of()));
    }

    private static Map<String, DurationHistogram> outcomesOf(LocalPartition partition) {
        var outcomes = new HashMap<String, DurationHistogram>();
        try (var entries =
                partition.<DurationHistogram>table(StateStores.OUTCOMES).all()) {
            entries.forEachRemaining(entry -> outcomes.put(entry.key, entry.value));
        }
        return outcomes;
    }

    private static Map<Instant, Sales> minutesOf(LocalPartition partition, Span span) {
        var minutes = new HashMap<Instant, Sales>();
        try (var windows =
                partition.<Sales>windows(StateStores.MINUTES).fetch(StateStores.ALL, span.from(), span.to())) {
            windows.forEachRemaining(window -> minutes.put(Instant.ofEpochMilli(window.key), window.value));
        }
        return minutes;
    }

    private static Map<String, Long> piecesOf(LocalPartition partition, Span span) {
        var pieces = new HashMap<String, Long>();
        try (var windows = partition.<Long>windows(StateStores.ITEMS).fetchAll(span.from(), span.to())) {
            windows.forEachRemaining(window -> pieces.merge(window.key.key(), window.value, Long::sum));
        }
        return pieces;
    }

    private static List<Fact.Placement> openOrdersOf(LocalPartition partition, Page page) {
        var open = new ArrayList<Fact.Placement>();
        String prefix = SagaJoinProcessor.keyPrefix(page.userId());
        // A tilde sorts after every character of an id.
        String first = prefix + page.after().map(id -> id + "~").orElse("");
        try (var halves =
                partition.<SagaJoinProcessor.Half>table(StateStores.HALVES).range(first, prefix + "~")) {
            while (open.size() < page.limit() && halves.hasNext()) {
                Optional.ofNullable(halves.next().value.placement()).ifPresent(open::add);
            }
        }
        return open;
    }
}
