package io.highwater.order.ordering.web;

import io.highwater.order.ordering.Answer;
import io.highwater.order.ordering.Answer.Alternative;
import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.Orders;
import io.highwater.order.ordering.PlaceOrder;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Text;
import io.highwater.outbox.web.Violation;
import io.highwater.outbox.web.Violations;
import io.highwater.rest.Caller;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.validation.Errors;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Cancelling and returning an order. Both are requests to a saga, answered with `202 Accepted`; the order tells what
/// came of them. Asked again, they answer again.
@RestController
@RequestMapping("/orders/{id}")
class CustomerController {
    private static final int MAX_REASON_CHARS = 500;

    private final PlaceOrder placeOrder;
    private final Orders orders;

    CustomerController(PlaceOrder placeOrder, Orders orders) {
        this.orders = orders;
        this.placeOrder = placeOrder;
    }

    /// Body of both requests; it may be left out. Generated clients know it by the name of its schema.
    @Schema(name = "Wish")
    record Wish(@Text(max = MAX_REASON_CHARS) @Nullable String reason) {
        static String reasonOf(@Nullable Wish wish, Errors errors) {
            Violations.refuse(errors);
            return wish == null || wish.reason() == null ? "" : wish.reason();
        }
    }

    /// Cancels an order that is not yet paid.
    @PostMapping("/cancel")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ResponseEntity<OrderResource> cancel(
            @PathVariable UUID id, @Valid @RequestBody(required = false) @Nullable Wish wish, Errors errors) {
        try (var _ = MDC.putCloseable("orderId", id.toString())) {
            return answer(id, placeOrder.cancel(own(id), Wish.reasonOf(wish, errors)));
        }
    }

    /// Sends a shipped order back: its goods to the shelf, the money to the customer.
    @PostMapping("/return")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ResponseEntity<OrderResource> giveBack(
            @PathVariable UUID id, @Valid @RequestBody(required = false) @Nullable Wish wish, Errors errors) {
        try (var _ = MDC.putCloseable("orderId", id.toString())) {
            return answer(id, placeOrder.giveBack(own(id), Wish.reasonOf(wish, errors)));
        }
    }

    private UUID own(UUID id) {
        return Caller.current().customer().isEmpty()
                ? id
                : OrderController.own(orders, id).id();
    }

    private static ResponseEntity<OrderResource> answer(UUID id, Optional<Answer> answer) {
        return switch (answer.orElseThrow(() -> OrderController.unknown(id))) {
            case Answer.Accepted(Order order) -> accepted(order);
            case Answer.Known(Order order) -> accepted(order);
            case Answer.Refused(var status, var why, var alternative) ->
                throw new RefusedRequestException(
                        HttpStatus.CONFLICT,
                        new Violation("status", "is %s: %s%s".formatted(status, why, remedy(id, alternative)), status));
        };
    }

    private static ResponseEntity<OrderResource> accepted(Order order) {
        return ResponseEntity.accepted().body(OrderResource.of(order));
    }

    private static String remedy(UUID order, Alternative alternative) {
        return switch (alternative) {
            case NONE -> "";
            case CANCEL -> "; cancel it instead: " + Links.cancel(order);
            case RETURN -> "; send it back instead: " + Links.giveBack(order);
            case RETURN_ONCE_SHIPPED -> "; once it is shipped, send it back: " + Links.giveBack(order);
        };
    }
}
