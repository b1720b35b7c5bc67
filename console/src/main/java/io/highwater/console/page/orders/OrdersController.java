package io.highwater.console.page.orders;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.Readings;
import io.highwater.console.shop.Orders;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// The list of orders, and the search in it.
@Controller
final class OrdersController {
    private final Orders orders;
    private final Search search;
    private final Readings readings;

    OrdersController(Orders orders, Search search, Readings readings) {
        this.orders = orders;
        this.search = search;
        this.readings = readings;
    }

    @GetMapping({"/", "/orders"})
    ModelAndView list(
            Operator operator,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String cursor) {
        String text = q.strip();
        var found = readings.start(() -> search.find(operator, text, cursor), "search", text, cursor);
        return new ModelAndView("orders/list", Map.of("demo", DemoOrder.ALL, "q", text, "found", found));
    }

    @PostMapping("/orders")
    String place(Operator operator, @RequestParam String userId, @RequestParam String sku) {
        return "redirect:/orders/" + orders.place(operator, userId, sku).orderId();
    }
}
