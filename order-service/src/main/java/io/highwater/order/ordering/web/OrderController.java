package io.highwater.order.ordering.web;

import io.highwater.order.admission.AdmissionControl;
import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderRepository;
import io.highwater.order.ordering.OrderService;
import io.highwater.order.ordering.OrderStatus;
import io.highwater.order.ordering.PlacementResult;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.IdempotencyKey;
import io.highwater.outbox.web.Preferences;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.UserIds;
import io.highwater.outbox.web.Violation;
import io.highwater.rest.Caller;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.data.domain.Limit;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// REST endpoints to place and query orders.
@RestController
@RequestMapping("/orders")
class OrderController {
    private static final int MAX_LIMIT = 100;
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);
    private static final String SHORT_ID_FORM = "^[0-9a-fA-F]{6}$";

    private final OrderService orderService;
    private final AdmissionControl admission;
    private final OrderRepository orders;
    private final OrderWaiters waiters;
    private final Clock clock;

    OrderController(
            OrderService orderService,
            AdmissionControl admission,
            OrderRepository orders,
            OrderWaiters waiters,
            Clock clock) {
        this.orderService = orderService;
        this.admission = admission;
        this.orders = orders;
        this.waiters = waiters;
        this.clock = clock;
    }

    /// Places an order. With `Prefer: wait=N`, the response waits for up to N seconds until it is shipped or rejected.
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    ResponseEntity<OrderResource> place(
            @Valid @RequestBody PlaceOrderRequest request,
            IdempotencyKey requestKey,
            @RequestHeader(name = "Prefer", required = false) @Nullable String prefer) {
        var order = request.purchase();
        var key = requestKey.ownedBy(Caller.current().own(order.userId()));
        var placed = admission.admit(key::isUsed, () -> key.once(order, OrderResource.class, () -> place(order)));
        var ended = Optional.ofNullable(prefer)
                .flatMap(it -> waiters.await(placed.orderId(), Preferences.waitOf(it, MAX_WAIT)));
        return ResponseEntity.created(URI.create("/orders/" + placed.orderId())).body(ended.orElse(placed));
    }

    private OrderResource place(PlaceOrderRequest.Purchase order) {
        var id = UuidV7.next(clock);
        try (var _ = MDC.putCloseable("correlationId", id.toString())) {
            return switch (orderService.place(id, order.userId(), order.items())) {
                case PlacementResult.Placed(Order placed) -> OrderResource.of(placed);
                case PlacementResult.UnknownItems(var lines) ->
                    throw new RefusedRequestException(
                            HttpStatus.UNPROCESSABLE_CONTENT,
                            lines.stream()
                                    .map(line -> new Violation(
                                            "lines[%s].sku".formatted(line),
                                            "is not sold here",
                                            order.items().get(line).sku()))
                                    .toList());
            };
        }
    }

    /// Returns an order with an ETag. A request with `If-None-Match` gets `304` until the order changes.
    @GetMapping("/{id}")
    ResponseEntity<OrderResource> find(@PathVariable UUID id) {
        var order = own(orders, id);
        return ResponseEntity.ok().eTag(version(order)).body(OrderResource.of(order));
    }

    /// Returns the ETag. Only the history and the cancellation request of an order can change.
    private static String version(Order order) {
        return order.history().size() + (order.cancellation().isPresent() ? "c" : "");
    }

    /// Returns the caller's order. Another customer's order gets the same `404` as an unknown one.
    static Order own(OrderRepository orders, UUID id) {
        return orders.findById(id)
                .filter(order -> Caller.current().actsFor(order.userId()))
                .orElseThrow(() -> unknown(id));
    }

    static RefusedRequestException unknown(UUID id) {
        return new RefusedRequestException(HttpStatus.NOT_FOUND, new Violation("orderId", "names no order", id));
    }

    /// Lists orders, newest first. An operator who omits `userId` gets the orders of all customers.
    ///
    /// @param shortId the last six characters of an order id, as shown in the log
    @GetMapping
    OrderPage list(
            @RequestParam(defaultValue = "") String userId,
            @RequestParam Optional<OrderStatus> status,
            @RequestParam(defaultValue = "") @Schema(pattern = SHORT_ID_FORM) String shortId,
            @RequestParam(defaultValue = "20") @Between(min = 1, max = MAX_LIMIT) int limit,
            @RequestParam(defaultValue = "") String cursor) {

        // One extra row shows whether there is another page.
        var oneMore = Limit.of(limit + 1);
        var before = Cursor.parse(cursor);
        var user = Caller.current()
                .limit(Optional.of(userId).filter(id -> !id.isEmpty()).map(UserIds::validInQuery));
        var found =
                shortId.isEmpty() ? newest(user, status, before, oneMore) : byShortId(shortId, user, status, before);
        var page = found.stream().limit(limit).map(OrderResource::of).toList();
        var next = found.size() > limit ? Cursor.after(page.getLast().orderId()) : null;
        return new OrderPage(page, next);
    }

    private List<Order> byShortId(String shortId, Optional<String> user, Optional<OrderStatus> status, UUID before) {
        if (!shortId.matches(SHORT_ID_FORM)) {
            throw new RefusedRequestException(
                    HttpStatus.BAD_REQUEST,
                    new Violation("shortId", "must be the last 6 characters of an order's id", shortId));
        }
        return orders.findByShortId(shortId.toLowerCase(Locale.ROOT), before).stream()
                .filter(order -> user.isEmpty() || user.get().equals(order.userId()))
                .filter(order ->
                        status.isEmpty() || status.get() == order.state().status())
                .toList();
    }

    private List<Order> newest(Optional<String> user, Optional<OrderStatus> status, UUID before, Limit limit) {
        if (status.isPresent()) {
            return user.isEmpty()
                    ? orders.findInStatus(status.get(), before, limit)
                    : orders.findOfUserInStatus(user.get(), status.get(), before, limit);
        }
        return user.isEmpty()
                ? orders.findByIdLessThanOrderByIdDesc(before, limit)
                : orders.findByUserIdAndIdLessThanOrderByIdDesc(user.get(), before, limit);
    }
}
