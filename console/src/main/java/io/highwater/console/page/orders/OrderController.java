package io.highwater.console.page.orders;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.Audit;
import io.highwater.console.audit.Reason;
import io.highwater.console.reading.Readings;
import io.highwater.console.settings.ConsoleSettings;
import io.highwater.console.shop.Notifications;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.Orders;
import io.highwater.console.shop.Sagas;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// One order with all that three services and the log know of it. Any of them may be down.
@Controller
final class OrderController {
    /// Until then, late events and notifications are expected.
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    private final Orders orders;
    private final Sagas sagas;
    private final Notifications notifications;
    private final OrderEvents events;
    private final Readings readings;
    private final Audit audit;
    private final String traceUrl;

    OrderController(
            Orders orders,
            Sagas sagas,
            Notifications notifications,
            OrderEvents events,
            Readings readings,
            Audit audit,
            ConsoleSettings settings) {
        this.orders = orders;
        this.sagas = sagas;
        this.notifications = notifications;
        this.events = events;
        this.readings = readings;
        this.audit = audit;
        this.traceUrl = settings.traceUrl();
    }

    @GetMapping("/orders/{id}")
    ModelAndView show(Operator operator, @PathVariable UUID id) {
        var itsSagas = readings.start(() -> sagas.ofOrder(operator, id), "sagas", id);
        var told = readings.start(() -> notifications.ofOrder(operator, id), "notifications", id);
        var order = readings.start(() -> orders.get(operator, id), "order", id).required();
        var timeline = new Timeline(itsSagas.orElse(List.of()), told.orElse(List.of()));
        Instant lastActivity = lastActivity(order.content(), timeline);
        var logged = readings.start(() -> events.of(id, lastActivity), "events", id);
        var found = logged.orElse(OrderEvents.Found.NOTHING);
        return new ModelAndView(
                "orders/order",
                Map.of(
                        "id", id,
                        "order", order,
                        "sagas", itsSagas,
                        "notifications", told,
                        "events", logged,
                        "timeline", timeline.with(found.messages()),
                        "isActive",
                                found.isIncomplete()
                                        || lastActivity.plus(AFTERMATH).isAfter(Instant.now()),
                        "traceUrl", traceUrl));
    }

    @PostMapping("/orders/{id}/return")
    String sendBack(Operator operator, @PathVariable UUID id, @RequestParam String reason) {
        var why = new Reason(reason);
        orders.sendBack(operator, id);
        audit.record(operator, "Returned order " + id, why);
        return "redirect:/orders/" + id;
    }

    private static Instant lastActivity(@Nullable Order order, Timeline timeline) {
        if (order == null || order.isUnderWay()) {
            return Instant.now();
        }
        return Stream.concat(order.history().stream().map(Order.Change::at), timeline.times())
                .max(Comparator.naturalOrder())
                .orElse(order.placedAt());
    }
}
