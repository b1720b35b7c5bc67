package io.highwater.insights.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.highwater.insights.model.Durations;
import io.highwater.insights.model.Fact;
import io.highwater.insights.model.Sales;
import io.highwater.insights.query.Answer;
import io.highwater.insights.query.Question;
import io.highwater.insights.query.Share;
import io.highwater.insights.topology.StateStores;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/// The bodies of the answers.
final class Reports {
    private Reports() {}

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

        static Question question() {
            return Question.TOTALS.withMinutes(lastHour()).withPieces(lastHour());
        }

        static Overview of(Answer answer) {
            Share sum = answer.sum();
            return new Overview(
                    answer.generation(),
                    sum.totals().sales(),
                    sum.totals().late(),
                    sum.totals().deadLetters(),
                    Minute.all(sum),
                    Item.best(sum, BEST_SELLERS),
                    Outcome.all(sum),
                    answer.warnings());
        }
    }

    /// @param next the cursor of the next page, if there is one
    record Listing<T>(
            int generation,
            List<T> items,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<UUID> next,
            List<String> warnings) {
        static <T> Listing<T> of(Answer answer, Function<Share, List<T>> items) {
            return new Listing<>(answer.generation(), items.apply(answer.sum()), Optional.empty(), answer.warnings());
        }
    }

    record Minute(Instant minute, @JsonUnwrapped Sales sales) {
        static List<Minute> all(Share sum) {
            return sum.minutes().entrySet().stream()
                    .map(minute -> new Minute(minute.getKey(), minute.getValue()))
                    .toList();
        }
    }

    record Item(String sku, long pieces) {
        static List<Item> best(Share sum, int limit) {
            return sum.pieces().entrySet().stream()
                    .map(item -> new Item(item.getKey(), item.getValue()))
                    .sorted(Comparator.comparingLong(Item::pieces).reversed())
                    .limit(limit)
                    .toList();
        }
    }

    record Outcome(String outcome, long count, long meanMs, long p50Ms, long p99Ms, long maxMs) {
        static List<Outcome> all(Share sum) {
            return sum.outcomes().entrySet().stream()
                    .map(outcome -> of(outcome.getKey(), outcome.getValue()))
                    .toList();
        }

        private static Outcome of(String outcome, Durations times) {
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

    /// With the minutes of clocks that are ahead.
    static Question.Span lastHour() {
        Instant now = Instant.now();
        return new Question.Span(now.minus(StateStores.ITEMS_KEPT), now.plus(StateStores.ITEMS_KEPT));
    }
}
