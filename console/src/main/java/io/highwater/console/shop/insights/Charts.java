package io.highwater.console.shop.insights;

import io.highwater.console.shop.InsightsClient;
import io.highwater.console.web.Axis;
import io.highwater.console.web.Formats;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The view model of the insights page, with bar lengths in percent.
record Charts(InsightsClient.Overview overview, List<Series> series, List<Seller> sellers, List<Time> times) {
    private static final int MINUTES = 60;
    /// The shorter time range that is shown until older data exists, so that the first orders fill the chart.
    private static final int FEW_MINUTES = 16;

    /// A chart with one value per minute.
    ///
    /// @param ticks the axis labels, from the top down
    /// @param bars the bars of the values above 0
    record Series(String id, String title, String sum, int minutes, List<String> ticks, List<Bar> bars) {
        int half() {
            return minutes / 2;
        }

        String barWidth() {
            return Formats.decimal(78.0 / minutes) + "%";
        }
    }

    /// The bar of one minute.
    record Bar(String x, String height, String label) {}

    /// The bar of one best-selling article.
    record Seller(String sku, long pieces, String width) {}

    /// The durations of the sagas with one outcome.
    record Time(String outcome, long count, Duration median, Duration p99, String medianWidth, String p99Width) {}

    static Charts of(InsightsClient.Overview overview, Instant now) {
        var minutes = overview.minutes();
        return new Charts(
                overview,
                List.of(
                        series(
                                "orders",
                                "Orders placed a minute",
                                perMinute(minutes, now, InsightsClient.Minute::placed),
                                Long::toString),
                        series(
                                "revenue",
                                "Revenue a minute, before refunds",
                                perMinute(minutes, now, InsightsClient.Minute::revenueCents),
                                Charts::money)),
                sellers(overview.bestSellers()),
                times(overview.sagas()));
    }

    /// Returns the values oldest first. A future minute, caused by clock skew, counts as the current one.
    private static long[] perMinute(
            List<InsightsClient.Minute> minutes, Instant now, ToLongFunction<InsightsClient.Minute> value) {
        boolean isYoung =
                minutes.stream().allMatch(minute -> minute.minute().until(now).toMinutes() < FEW_MINUTES);
        long[] values = new long[isYoung ? FEW_MINUTES : MINUTES];
        for (var minute : minutes) {
            long age = Math.max(0, minute.minute().until(now).toMinutes());
            if (age < values.length) {
                values[values.length - 1 - (int) age] += value.applyAsLong(minute);
            }
        }
        return values;
    }

    private static Series series(String id, String title, long[] values, LongFunction<String> format) {
        var axis = Axis.upTo(LongStream.of(values).max().orElse(0));
        var bars = IntStream.range(0, values.length)
                .filter(index -> values[index] > 0)
                .mapToObj(index -> new Bar(
                        Formats.decimal(100.0 * index / values.length) + "%",
                        axis.percent(values[index]),
                        "%s min ago: %s".formatted(values.length - 1 - index, format.apply(values[index]))))
                .toList();
        var ticks = axis.ticks().reversed().stream().map(format::apply).toList();
        return new Series(id, title, format.apply(LongStream.of(values).sum()), values.length, ticks, bars);
    }

    private static List<Seller> sellers(List<InsightsClient.Item> items) {
        var axis = Axis.upTo(
                items.stream().mapToLong(InsightsClient.Item::pieces).max().orElse(0));
        return items.stream()
                .map(item -> new Seller(item.sku(), item.pieces(), axis.percent(item.pieces())))
                .toList();
    }

    private static List<Time> times(List<InsightsClient.Outcome> outcomes) {
        var axis = Axis.upTo(
                outcomes.stream().mapToLong(InsightsClient.Outcome::p99Ms).max().orElse(0));
        return outcomes.stream()
                .map(outcome -> new Time(
                        outcome.outcome(),
                        outcome.count(),
                        Duration.ofMillis(outcome.p50Ms()),
                        Duration.ofMillis(outcome.p99Ms()),
                        axis.percent(outcome.p50Ms()),
                        axis.percent(outcome.p99Ms())))
                .toList();
    }

    private static String money(long cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }
}
