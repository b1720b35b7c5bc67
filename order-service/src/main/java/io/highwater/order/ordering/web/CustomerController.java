package io.highwater.order.ordering.web;

import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderRepository;
import io.highwater.order.ordering.OrderService;
import io.highwater.order.ordering.RequestResult;
import io.highwater.order.ordering.RequestResult.Alternative;
import io.highwater.order.ordering.Requester;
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

/// REST endpoints to cancel and return an order. Both are idempotent requests to a saga, and respond with `202
/// Accepted`. The order resource shows the outcome.
@RestController
@RequestMapping("/orders/{id}")
class CustomerController {
    private static final int MAX_REASON_CHARS = 500;

    private final OrderService orderService;
    private final OrderRepository orders;

    CustomerController(OrderService orderService, OrderRepository orders) {
        this.orders = orders;
        this.orderService = orderService;
    }

    /// Optional body of both requests. Generated clients depend on its schema name.
    ///
    /// @param operator set by an operator who acts on their own account, so that the customer does not see
    ///     the reason. With tokens, the token's subject replaces it, and a customer's token makes it void
    @Schema(name = "Wish")
    record ReasonRequest(
            @Text(max = MAX_REASON_CHARS) @Nullable String reason,
            @Text(max = 128) @Nullable String operator) {
        static Requester requesterOf(@Nullable ReasonRequest request, Errors errors) {
            Violations.refuse(errors);
            var reason = request == null || request.reason == null ? "" : request.reason;
            return request == null
                            || request.operator == null
                            || request.operator.isBlank()
                            || Caller.current().customer().isPresent()
                    ? Requester.customer(reason)
                    : new Requester(Caller.name(request.operator), reason);
        }
    }

    /// Cancels an order that is not yet paid.
    @PostMapping("/cancel")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ResponseEntity<OrderResource> cancel(
            @PathVariable UUID id,
            @Valid @RequestBody(required = false) @Nullable ReasonRequest request,
            Errors errors) {
        try (var _ = MDC.putCloseable("correlationId", id.toString())) {
            return respond(id, orderService.cancel(own(id), ReasonRequest.requesterOf(request, errors)));
        }
    }

    /// Starts the return of a shipped order, which refunds the payment and restocks the items.
    @PostMapping("/return")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ResponseEntity<OrderResource> giveBack(
            @PathVariable UUID id,
            @Valid @RequestBody(required = false) @Nullable ReasonRequest request,
            Errors errors) {
        try (var _ = MDC.putCloseable("correlationId", id.toString())) {
            return respond(id, orderService.requestReturn(own(id), ReasonRequest.requesterOf(request, errors)));
        }
    }

    private UUID own(UUID id) {
        return Caller.current().customer().isEmpty()
                ? id
                : OrderController.own(orders, id).id();
    }

    private static ResponseEntity<OrderResource> respond(UUID id, Optional<RequestResult> answer) {
        return switch (answer.orElseThrow(() -> OrderController.unknown(id))) {
            case RequestResult.Accepted(Order order) -> accepted(order);
            case RequestResult.Duplicate(Order order) -> accepted(order);
            case RequestResult.Refused(var status, var why, var alternative) ->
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
            case RETURN -> "; send it back instead: " + Links.requestReturn(order);
            case RETURN_ONCE_SHIPPED -> "; once it is shipped, send it back: " + Links.requestReturn(order);
        };
    }
}
