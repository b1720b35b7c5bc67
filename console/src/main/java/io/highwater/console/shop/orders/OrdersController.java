package io.highwater.console.shop.orders;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.reading.Readings;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.OrderClient;
import io.highwater.console.shop.Shop;
import io.highwater.console.web.Choice;
import io.highwater.console.web.RequiresService;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Lists and places orders.
@Controller
@RequiresService(Shop.ORDERS)
final class OrdersController {
    private static final int PAGE = 20;
    private static final Reason BY_HAND = new Reason("Placed in the console");
    private static final Reason EXPERIMENT = new Reason("Break it");

    private final OrderClient orders;
    private final AuditLog audit;
    private final Search search;
    private final Readings readings;

    OrdersController(OrderClient orders, AuditLog audit, Search search, Readings readings) {
        this.audit = audit;
        this.orders = orders;
        this.search = search;
        this.readings = readings;
    }

    @GetMapping("/orders")
    ModelAndView list(
            Operator operator,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String cursor,
            @RequestParam(defaultValue = "") String status) {
        String text = q.strip();
        var found = text.isEmpty() && !status.isEmpty()
                ? readings.start(() -> orders.inStatus(operator, status, cursor, PAGE), "orders", status, cursor)
                : search.start(operator, text, cursor);
        return new ModelAndView(
                "shop/orders/list",
                Map.of(
                        "demo",
                        DemoOrder.ALL,
                        "q",
                        text,
                        "chosen",
                        status,
                        "choices",
                        Choice.among(Order.STATUSES, status),
                        "found",
                        found));
    }

    @PostMapping("/orders")
    String place(
            Submission form,
            @RequestParam String userId,
            @RequestParam String sku,
            @RequestParam(defaultValue = "1") int quantity) {
        return "redirect:/orders/" + place(form, BY_HAND, userId, new Order.Line(sku, quantity));
    }

    /// Places a demo order for the button on the map and on the "Break it" page.
    @PostMapping("/break/order")
    String placeAndStay(Submission form, @RequestParam(defaultValue = "false") boolean fromMap) {
        place(form, EXPERIMENT, "alice", new Order.Line("book", 1));
        return fromMap ? "redirect:/" : "redirect:/break";
    }

    private UUID place(Submission form, Reason reason, String userId, Order.Line line) {
        var order = new OrderClient.NewOrder(userId, List.of(line));
        return audit.call(
                form,
                "Order %s × %s for %s".formatted(line.quantity(), line.sku(), userId),
                reason,
                () -> orders.place(form.operator(), form.id(), order).orderId());
    }
}
