package io.highwater.order.ordering.web;

import static java.util.stream.Collectors.toMap;

import io.highwater.order.ordering.Order;
import io.highwater.order.ordering.OrderRepository;
import io.highwater.outbox.internal.outage.Failure;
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
    /// Half of the server's connection limit.
    private static final int MAX_STREAMS = 100;
    /// Maximum lifetime of a stream, after which the client reconnects and resumes.
    private static final Duration LONGEST = Duration.ofMinutes(5);
    /// Keep-alive interval. A disconnected client is detected only by a write.
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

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
        var emitter = new SseEmitter(LONGEST.toMillis());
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
        if (streams.isEmpty()) {
            return;
        }
        try {
            var watched = streams.stream().map(stream -> stream.order.id()).toList();
            var found = orders.findAllById(watched).stream().collect(toMap(Order::id, Function.identity()));
            streams.forEach(stream -> update(stream, found.getOrDefault(stream.order.id(), stream.order)));
        } catch (RuntimeException e) {
            // During a database outage nothing is sent. A later poll catches up.
            if (Failure.of(e) != Failure.INFRASTRUCTURE) {
                throw e;
            }
        }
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
        private int told;
        private long lastWordNs = System.nanoTime();

        Stream(Order order, SseEmitter emitter, int told) {
            this.order = order;
            this.emitter = emitter;
            this.told = told;
        }

        /// Sends the new status changes. Returns false if the stream has ended.
        synchronized boolean send(Order current) throws IOException {
            while (told < current.history().size()) {
                var change = current.history().get(told);
                emitter.send(SseEmitter.event()
                        .id(String.valueOf(told + 1))
                        .data(OrderStatusEvent.of(current, change), MediaType.APPLICATION_JSON));
                told++;
                lastWordNs = System.nanoTime();
            }
            if (!current.state().status().isInProgress()) {
                emitter.complete();
                return false;
            }
            if (System.nanoTime() - lastWordNs > LONGEST_SILENCE.toNanos()) {
                emitter.send(
                        SseEmitter.event().comment("still " + current.state().status()));
                lastWordNs = System.nanoTime();
            }
            return true;
        }
    }
}
