package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.PlatformException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Compares the figures of order-insights with the order database.
record Insights(Platform platform) {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String SALES = """
        count(*) FILTER (WHERE h.status = 'PENDING'),
        coalesce(sum(total_cents) FILTER (WHERE h.status = 'PENDING'), 0),
        count(*) FILTER (WHERE h.status = 'SHIPPED'),
        coalesce(sum(total_cents) FILTER (WHERE h.status = 'SHIPPED'), 0),
        count(*) FILTER (WHERE h.status = 'REJECTED'),
        count(*) FILTER (WHERE h.status = 'RETURNED'),
        coalesce(sum(total_cents) FILTER (WHERE h.status = 'RETURNED'), 0)
        FROM orders JOIN order_history h ON order_id = id
        WHERE h.status IN ('PENDING', 'SHIPPED', 'REJECTED', 'RETURNED')
        """;

    /// Requires a platform that is less than an hour old.
    void assertAgreeWithTheOrderDatabase() {
        var shop = Shop.of(platform).client();
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(PlatformException.class)
                .untilAsserted(() -> {
                    JsonNode all = shop.insights("");
                    assertThat(all.path("warnings")).isEmpty();
                    assertThat(List.of(values(all.path("totals"))))
                            .isEqualTo(platform.rows("orders", "SELECT " + SALES));
                    assertThat(all.path("minutes"))
                            .map(Insights::values)
                            .isEqualTo(platform.rows("orders", """
                                SELECT to_char(changed_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI":00Z"'), %s
                                GROUP BY 1 ORDER BY 1\
                                """.formatted(SALES)));
                    assertThat(all.path("bestSellers")).map(Insights::values).isEqualTo(platform.rows("orders", """
                        SELECT sku, sum(quantity) FROM order_line JOIN order_history USING (order_id)
                        WHERE status = 'SHIPPED' GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 10\
                        """));
                    assertThat(all.path("sagas"))
                            .map(saga -> saga.path("outcome").asString() + " " + saga.path("count"))
                            .containsExactlyInAnyOrderElementsOf(platform.rows("orders", """
                                SELECT CASE h.status WHEN 'SHIPPED' THEN h.status ELSE reason END, count(*)
                                FROM orders JOIN order_history h ON order_id = id
                                WHERE h.status IN ('SHIPPED', 'REJECTED') GROUP BY 1\
                                """));
                });
    }

    private static String values(JsonNode object) {
        return object.valueStream().map(JsonNode::asString).collect(Collectors.joining(" "));
    }
}
