package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import java.time.Instant;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// The REST client of order-insights.
public interface InsightsClient {
    /// @param minutes     those of the last hour in which something happened
    /// @param bestSellers of the last hour
    record Overview(
            Totals totals, List<Minute> minutes, List<Item> bestSellers, List<Outcome> sagas, List<String> warnings) {}

    /// Of all time.
    record Totals(long placed, long shipped, long rejected, long returned, long revenueCents) {}

    /// One minute.
    record Minute(Instant minute, long placed, long revenueCents) {}

    /// One article.
    record Item(String sku, long pieces) {}

    /// The times of the sagas that ended alike.
    record Outcome(String outcome, long count, long p50Ms, long p99Ms) {}

    @GetExchange("/insights")
    Overview overview(Operator operator);
}
