package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// The REST client of the notification service.
@Component
public final class NotificationClient {
    private final Api api;

    /// A page of notifications, newest first.
    ///
    /// @param next null on the last page
    public record Page(List<Notification> items, @Nullable String next) {}

    /// The result of a redrive or of its dry run.
    public record Redrive(int selected, int ratePerSecond, List<HeldBack> heldBack) {}

    /// A notification that is selected but cannot be sent again.
    public record HeldBack(UUID deliveryId, String reason) {}

    interface Api {
        @GetExchange("/notifications")
        Page ofOrder(Operator operator, @RequestParam UUID orderId);

        @GetExchange("/dlq?status=PARKED&limit=20")
        Page parked(Operator operator);

        @PostExchange("/dlq/redrive")
        Redrive redrive(Operator operator, @RequestBody Map<String, ?> request);
    }

    NotificationClient(Api api) {
        this.api = api;
    }

    /// Returns the order's notifications, oldest first.
    public List<Notification> ofOrder(Operator operator, UUID orderId) {
        return api.ofOrder(operator, orderId).items.reversed();
    }

    public Page parked(Operator operator) {
        return api.parked(operator);
    }

    /// @param orderId empty for the parked notifications of all orders
    public Redrive dryRun(Operator operator, String orderId) {
        return send(operator, Map.of("selection", selection(orderId), "dryRun", true));
    }

    public Redrive redrive(Operator operator, String orderId, String reason) {
        var body = Map.of("selection", selection(orderId), "operator", operator.name(), "reason", reason);
        return send(operator, body);
    }

    private Redrive send(Operator operator, Map<String, ?> body) {
        try {
            return api.redrive(operator, body);
        } catch (ProblemException e) {
            throw e.status().isSameCodeAs(HttpStatus.CONFLICT)
                    ? ProblemException.conflict(
                            "Nothing can be redriven; another operator may have been faster. " + e.getMessage())
                    : e;
        }
    }

    /// Selects by status instead of ids, so that a concurrent second redrive finds nothing to send.
    private static Map<String, String> selection(String orderId) {
        return orderId.isEmpty() ? Map.of("status", "PARKED") : Map.of("status", "PARKED", "orderId", orderId);
    }
}
