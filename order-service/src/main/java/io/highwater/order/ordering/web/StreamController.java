package io.highwater.order.ordering.web;

import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderRepository;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Streams an order's status changes as server-sent events. The stream ends when the order is no longer in progress. A
/// browser's `EventSource` then reconnects once and receives `204 No Content`, which stops it.
@RestController
class StreamController {
    private final OrderRepository orders;
    private final OrderStreamRegistry streams;

    StreamController(OrderRepository orders, OrderStreamRegistry streams) {
        this.orders = orders;
        this.streams = streams;
    }

    /// @param lastEventId the id of the last event that the client received; empty to start with the first
    @GetMapping(path = "/orders/{id}/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    ResponseEntity<SseEmitter> follow(
            @PathVariable UUID id, @RequestHeader(name = "Last-Event-ID", defaultValue = "") String lastEventId) {
        var order = OrderController.own(orders, id);
        int known = known(order, lastEventId);
        if (known == order.history().size() && !order.state().status().isInProgress()) {
            return ResponseEntity.noContent().build();
        }
        if (streams.isFull()) {
            throw new RefusedRequestException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "connection",
                    "exceeds the limit of open streams; poll GET /orders/" + id);
        }
        return ResponseEntity.ok().header("Cache-Control", "no-store").body(streams.open(order, known));
    }

    private static int known(Order order, String lastEventId) {
        int known = lastEventId.isEmpty() ? 0 : number(lastEventId);
        if (known < 0 || known > order.history().size()) {
            throw new RefusedRequestException(
                    HttpStatus.BAD_REQUEST,
                    new Violation("Last-Event-ID", "must be the id of an event of this stream", lastEventId));
        }
        return known;
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            return -1;
        }
    }
}
