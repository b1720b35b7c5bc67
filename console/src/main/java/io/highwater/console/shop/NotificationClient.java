package io.highwater.console.shop;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.service.ServiceClients;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestAttribute;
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
    public record Redrive(int selected, int ratePerSecond, List<UUID> deliveryIds, List<HeldBack> heldBack) {}

    /// A notification that is selected but cannot be sent again.
    public record HeldBack(UUID deliveryId, String reason) {}

    interface Api {
        @GetExchange("/notifications?limit=200")
        Page ofOrder(Operator operator, @RequestParam UUID orderId);

        @GetExchange("/dlq?status=PARKED&limit=20")
        Page parked(Operator operator, @RequestParam String cursor);

        @PostExchange("/dlq/redrive")
        Redrive redrive(
                Operator operator,
                @RequestBody Map<String, ?> request,
                @RequestAttribute(ServiceClients.DRY_RUN) boolean isDryRun);

        @PostExchange("/dlq/discard")
        void discard(Operator operator, @RequestBody Map<String, ?> request);
    }

    NotificationClient(Api api) {
        this.api = api;
    }

    /// Returns the order's notifications, oldest first.
    public List<Notification> ofOrder(Operator operator, UUID orderId) {
        return api.ofOrder(operator, orderId).items.reversed();
    }

    /// @param cursor empty for the first page
    public Page parked(Operator operator, String cursor) {
        return api.parked(operator, cursor);
    }

    /// @param orderId empty for the parked notifications of all orders
    public Redrive dryRun(Operator operator, String orderId) {
        var selection = orderId.isEmpty() ? Map.of("status", "PARKED") : Map.of("status", "PARKED", "orderId", orderId);
        return send(operator, Map.of("selection", selection, "dryRun", true), true);
    }

    /// Redrives all of these notifications or, if one is no longer parked, none.
    public Redrive redrive(Operator operator, List<UUID> deliveryIds, String reason) {
        var selection = Map.of("status", "PARKED", "deliveryIds", deliveryIds);
        return send(operator, Map.of("selection", selection, "operator", operator.name(), "reason", reason), false);
    }

    public void discard(Operator operator, List<UUID> deliveryIds, String reason) {
        api.discard(operator, Map.of("deliveryIds", deliveryIds, "operator", operator.name(), "reason", reason));
    }

    private Redrive send(Operator operator, Map<String, ?> body, boolean isDryRun) {
        try {
            return api.redrive(operator, body, isDryRun);
        } catch (ProblemException e) {
            throw e.status().isSameCodeAs(HttpStatus.CONFLICT)
                    ? ProblemException.conflict("Nothing can be redriven. " + e.getMessage())
                    : e;
        }
    }
}
