package io.highwater.insights.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.highwater.insights.model.DurationHistogram;
import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Sales;
import io.highwater.insights.query.InsightsQuery;
import io.highwater.insights.query.PartialResult;
import io.highwater.insights.query.QueryResult;
import io.highwater.insights.topology.StateStores;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/// The bodies of the responses.
final class Responses {
    private Responses() {}

    record Overview(
            int generation,
            Sales totals,
            Sales late,
            long deadLetters,
            List<Minute> minutes,
            List<Item> bestSellers,
            List<Outcome> sagas,
            List<String> warnings) {
        private static final int BEST_SELLERS = 10;

        static InsightsQuery question() {
            return InsightsQuery.TOTALS.withMinutes(lastHour()).withPieces(lastHour());
        }

        static Overview of(QueryResult result) {
            PartialResult sum = result.sum();
            return new Overview(
                    result.generation(),
                    sum.totals().sales(),
                    sum.totals().late(),
                    sum.totals().deadLetters(),
                    Minute.all(sum),
                    Item.best(sum, BEST_SELLERS),
                    Outcome.all(sum),
                    result.warnings());
        }
    }

    /// @param next the cursor of the next page, if there is one
    record Listing<T>(
            int generation,
            List<T> items,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<UUID> next,
            List<String> warnings) {
        static <T> Listing<T> of(QueryResult result, Function<PartialResult, List<T>> items) {
            return new Listing<>(result.generation(), items.apply(result.sum()), Optional.empty(), result.warnings());
        }
    }

    record Minute(Instant minute, @JsonUnwrapped Sales sales) {
        static List<Minute> all(PartialResult sum) {
            return sum.minutes().entrySet().stream()
                    .map(minute -> new Minute(minute.getKey(), minute.getValue()))
                    .toList();
        }
    }

    record Item(String sku, long pieces) {
        static List<Item> best(PartialResult sum, int limit) {
            return sum.pieces().entrySet().stream()
                    .map(item -> new Item(item.getKey(), item.getValue()))
                    .sorted(Comparator.comparingLong(Item::pieces).reversed())
                    .limit(limit)
                    .toList();
        }
    }

    record Outcome(String outcome, long count, long meanMs, long p50Ms, long p99Ms, long maxMs) {
        static List<Outcome> all(PartialResult sum) {
            return sum.outcomes().entrySet().stream()
                    .map(outcome -> of(outcome.getKey(), outcome.getValue()))
                    .toList();
        }

        private static Outcome of(String outcome, DurationHistogram times) {
            return new Outcome(
                    outcome,
                    times.count(),
                    times.sumMs() / times.count(),
                    times.percentileMs(50),
                    times.percentileMs(99),
                    times.maxMs());
        }
    }

    record OpenOrder(UUID orderId, Instant placedAt, long totalCents, Map<String, Long> pieces) {
        static OpenOrder of(Fact.Placement placement) {
            return new OpenOrder(placement.orderId(), placement.at(), placement.cents(), placement.pieces());
        }
    }

    /// Returns the last hour, extended into the future to include events from producers whose clocks are ahead.
    static InsightsQuery.Span lastHour() {
        Instant now = Instant.now();
        return new InsightsQuery.Span(now.minus(StateStores.ITEMS_KEPT), now.plus(StateStores.ITEMS_KEPT));
    }
}
