package io.highwater.console.shop.orders;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.chain.ChainQuery;
import io.highwater.console.chain.Chains;
import io.highwater.console.flow.Observer;
import io.highwater.console.flow.RootCause;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.Saga;
import io.highwater.console.settings.ConsoleSettings;
import io.highwater.console.shop.NotificationClient;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.OrderClient;
import io.highwater.console.shop.OrderSagas;
import io.highwater.console.shop.Shop;
import io.highwater.console.web.RequiresService;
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

/// Shows one order with its data from three services and from Kafka, any of which may be down.
@Controller
@RequiresService(Shop.ORDERS)
final class OrderController {
    /// How long after an order's last activity late events and notifications are still expected.
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    /// The age from which an unfinished order or saga is diagnosed.
    private static final Duration STANDSTILL = Duration.ofSeconds(3);

    private final Observer observer;
    private final OrderClient orders;
    private final OrderSagas sagas;
    private final NotificationClient notifications;
    private final Chains events;
    private final Readings readings;
    private final AuditLog audit;
    private final String traceUrl;

    OrderController(
            Observer observer,
            OrderClient orders,
            OrderSagas sagas,
            NotificationClient notifications,
            Chains events,
            Readings readings,
            AuditLog audit,
            ConsoleSettings settings) {
        this.observer = observer;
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
        var timeline = new OrderTimeline(itsSagas.orElse(List.of()), told.orElse(List.of()));
        Instant lastActivity = lastActivity(order.content(), timeline);
        var logged = readings.start(() -> events.following(chain(id), lastActivity), "events", id);
        var found = logged.orElse(Chains.Found.NOTHING);
        return new ModelAndView(
                "shop/orders/order",
                Map.of(
                        "id",
                        id,
                        "order",
                        order,
                        "sagas",
                        itsSagas,
                        "notifications",
                        told,
                        "events",
                        logged,
                        "timeline",
                        timeline.with(found.messages()),
                        "stops",
                        stops(operator, order.content(), itsSagas.orElse(List.of())),
                        "isActive",
                        found.isIncomplete() || lastActivity.plus(AFTERMATH).isAfter(Instant.now()),
                        "traceUrl",
                        traceUrl));
    }

    /// The service accepts a second return or cancellation, which the audit must not report as a change.
    @PostMapping("/orders/{id}/return")
    String sendBack(Submission form, @PathVariable UUID id, @RequestParam String reason) {
        var operator = form.operator();
        audit.run(form, "Return order " + id, new Reason(reason), () -> {
            if (orders.get(operator, id).isSentBack()) {
                throw ProblemException.conflict("The return of this order was requested before.");
            }
            orders.sendBack(operator, id, new OrderClient.ReasonRequest(reason, operator.name()));
        });
        return "redirect:/orders/" + id;
    }

    @PostMapping("/orders/{id}/cancel")
    String cancel(Submission form, @PathVariable UUID id, @RequestParam String reason) {
        var operator = form.operator();
        audit.run(form, "Cancel order " + id, new Reason(reason), () -> {
            if (orders.get(operator, id).isCancelled()) {
                throw ProblemException.conflict("The cancellation of this order was requested before.");
            }
            orders.cancel(operator, id, new OrderClient.ReasonRequest(reason, operator.name()));
        });
        return "redirect:/orders/" + id;
    }

    /// Returns the root causes that stall this order, which are those on the path of its pending message.
    private List<RootCause> stops(Operator operator, @Nullable Order order, List<Saga> itsSagas) {
        for (Saga saga : itsSagas) {
            if (saga.awaiting() != null) {
                return saga.awaitedService() != null && isLongAgo(saga.startedAt())
                        ? observer.diagnose(operator).ofStep(saga)
                        : List.of();
            }
        }
        return order != null && order.isUnderWay() && isLongAgo(order.placedAt())
                ? observer.diagnose(operator).between(Shop.ORDERS, Shop.SAGAS)
                : List.of();
    }

    /// Builds the query from the timestamp in the UUIDv7 order id, so it works without the order service.
    private static ChainQuery chain(UUID orderId) {
        return new ChainQuery(
                List.of(orderId.toString()), Instant.ofEpochMilli(orderId.getMostSignificantBits() >>> 16));
    }

    private static boolean isLongAgo(Instant time) {
        return time.plus(STANDSTILL).isBefore(Instant.now());
    }

    private static Instant lastActivity(@Nullable Order order, OrderTimeline timeline) {
        if (order == null || order.isUnderWay()) {
            return Instant.now();
        }
        return Stream.concat(order.history().stream().map(Order.Change::at), timeline.times())
                .max(Comparator.naturalOrder())
                .orElse(order.placedAt());
    }
}
