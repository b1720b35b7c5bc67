package io.highwater.order.ordering.web;

import static java.util.stream.Collectors.toMap;

import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderRepository;
import io.highwater.outbox.Outages;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.MediaType;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Holds the open streams of server-sent events, and sends them the changes of their orders. Any instance may change an
/// order, so it polls the database several times a second while streams are open, once for all streams.
@Component
class OrderStreamRegistry {
    /// Half of the connections that [OrderWaiters] leaves to other requests.
    private static final int MAX_STREAMS = 100;
    /// After this time, the client reconnects and resumes.
    private static final Duration MAX_LIFETIME = Duration.ofMinutes(5);
    /// A disconnected client is detected only by a write.
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    private final OrderRepository orders;
    private final Set<Stream> streams = ConcurrentHashMap.newKeySet();

    OrderStreamRegistry(OrderRepository orders) {
        this.orders = orders;
    }

    boolean isFull() {
        return streams.size() >= MAX_STREAMS;
    }

    /// Opens a stream that sends the changes that the client has missed, and then all new ones.
    ///
    /// @param known the number of changes that the client has already received
    SseEmitter open(Order order, int known) {
        var emitter = new SseEmitter(MAX_LIFETIME.toMillis());
        var stream = new Stream(order, emitter, known);
        emitter.onCompletion(() -> streams.remove(stream));
        emitter.onError(_ -> streams.remove(stream));
        emitter.onTimeout(emitter::complete);
        streams.add(stream);
        update(stream, order);
        return emitter;
    }

    @Scheduled(fixedDelayString = "${highwater.order.stream-interval:200ms}")
    void poll() {
        if (!streams.isEmpty()) {
            Outages.skipDuringOutage(this::updateAll);
        }
    }

    private void updateAll() {
        var watched = streams.stream().map(stream -> stream.order.id()).toList();
        var found = orders.findAllById(watched).stream().collect(toMap(Order::id, Function.identity()));
        streams.forEach(stream -> update(stream, found.getOrDefault(stream.order.id(), stream.order)));
    }

    private void update(Stream stream, Order order) {
        try {
            if (!stream.send(order)) {
                streams.remove(stream);
            }
        } catch (IOException | IllegalStateException e) {
            // The client has disconnected.
            streams.remove(stream);
        }
    }

    /// Ends all streams, which would delay the shutdown. Their clients reconnect to another instance.
    @EventListener(ContextClosedEvent.class)
    void close() {
        streams.forEach(stream -> stream.emitter.complete());
    }

    /// One client's stream. An event's id is its position in the order's history, counted from 1.
    private static final class Stream {
        private final Order order;
        private final SseEmitter emitter;
        private int sent;
        private long lastWriteNs = System.nanoTime();

        Stream(Order order, SseEmitter emitter, int sent) {
            this.order = order;
            this.emitter = emitter;
            this.sent = sent;
        }

        /// Sends the new status changes. Returns false if the stream has ended.
        synchronized boolean send(Order current) throws IOException {
            while (sent < current.history().size()) {
                var change = current.history().get(sent);
                emitter.send(SseEmitter.event()
                        .id(String.valueOf(sent + 1))
                        .data(OrderStatusEvent.of(current, change), MediaType.APPLICATION_JSON));
                sent++;
                lastWriteNs = System.nanoTime();
            }
            if (!current.state().status().isInProgress()) {
                emitter.complete();
                return false;
            }
            if (System.nanoTime() - lastWriteNs > KEEP_ALIVE.toNanos()) {
                emitter.send(
                        SseEmitter.event().comment("still " + current.state().status()));
                lastWriteNs = System.nanoTime();
            }
            return true;
        }
    }
}
