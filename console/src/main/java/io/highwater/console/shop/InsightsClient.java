package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import java.time.Instant;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// The REST client of order-insights.
public interface InsightsClient {
    /// @param minutes the minutes of the last hour that had activity
    /// @param bestSellers the best-selling articles of the last hour
    record Overview(
            Totals totals, List<Minute> minutes, List<Item> bestSellers, List<Outcome> sagas, List<String> warnings) {}

    /// All-time totals.
    ///
    /// @param revenueCents the value of the shipped orders, before refunds
    record Totals(long placed, long shipped, long rejected, long returned, long revenueCents, long refundedCents) {
        public long netRevenueCents() {
            return revenueCents - refundedCents;
        }
    }

    /// The orders and revenue of one minute.
    record Minute(Instant minute, long placed, long revenueCents) {}

    /// The quantity sold of one article.
    record Item(String sku, long pieces) {}

    /// The count and duration percentiles of the sagas with one outcome.
    record Outcome(String outcome, long count, long p50Ms, long p99Ms) {}

    @GetExchange("/insights")
    Overview overview(Operator operator);
}
