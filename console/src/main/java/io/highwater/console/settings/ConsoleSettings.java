package io.highwater.console.settings;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// What an operator may set; `docs/console.md` has the table.
///
/// @param attentionAfter when a saga counts as stuck, and a group as lagging
/// @param traceUrl       put before a trace id, it makes a link; empty for no links
/// @param hosts          further host names to answer to, in lower case
/// @param runDirectory   the runner's `data/run`; empty when no runner supervises the platform
@ConfigurationProperties("highwater.console")
public record ConsoleSettings(
        @DefaultValue("http://localhost:8081") String orderService,
        @DefaultValue("http://localhost:8084") String sagaOrchestrator,
        @DefaultValue("http://localhost:8085") String notificationService,
        @DefaultValue("http://localhost:8082") String inventoryService,
        @DefaultValue("http://localhost:8083") String paymentService,
        @DefaultValue("http://localhost:8086") String notificationDeadLetterWorker,
        @DefaultValue("http://localhost:8087") String outboxRelay,
        @DefaultValue("http://localhost:8088") String orderInsights,
        @DefaultValue("10s") Duration attentionAfter,
        @DefaultValue("") String traceUrl,
        @DefaultValue Set<String> hosts,
        @DefaultValue("") String runDirectory) {
    /// The root URL of each process, by its name.
    public Map<String, String> addresses() {
        return Map.of(
                "order-service", orderService,
                "inventory-service", inventoryService,
                "payment-service", paymentService,
                "saga-orchestrator", sagaOrchestrator,
                "notification-service", notificationService,
                "notification-dead-letter-worker", notificationDeadLetterWorker,
                "outbox-relay", outboxRelay,
                "order-insights", orderInsights);
    }
}
