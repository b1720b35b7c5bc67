package io.highwater.insights.web;

import io.highwater.insights.projection.UnavailableException;
import io.highwater.insights.query.InteractiveQueryService;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Streams the overview as server-sent events whenever it changes. It is polled, because partitions on other instances
/// also change it.
@RestController
class LiveController {
    private static final int MAX_LISTENERS = 100;
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /// The interval of keep-alive comments. Only a write detects that a client has disconnected.
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

    /// The maximum duration of a stream. The browser then reconnects, and its token is checked again.
    private static final Duration LIFETIME = Duration.ofMinutes(30);

    private record Event(String name, Object data) {}

    private final Semaphore places = new Semaphore(MAX_LISTENERS);
    private final InteractiveQueryService queries;
    private @Nullable Event latest;
    private long latestNs;

    LiveController(InteractiveQueryService queries) {
        this.queries = queries;
    }

    @GetMapping("/insights/live")
    SseEmitter live(@RequestHeader Optional<String> authorization) {
        if (!places.tryAcquire()) {
            throw new UnavailableException("this instance has %s listeners already".formatted(MAX_LISTENERS));
        }
        var emitter = new SseEmitter(LIFETIME.toMillis());
        emitter.onTimeout(emitter::complete);
        Thread.startVirtualThread(() -> feed(emitter, authorization));
        return emitter;
    }

    /// Sends updates to one client on its own thread, so a slow client only skips updates and delays no other.
    private void feed(SseEmitter emitter, Optional<String> authorization) {
        try {
            Event sent = null;
            for (long round = 1; ; round++) {
                Event event = current(authorization);
                if (!event.equals(sent)) {
                    emitter.send(SseEmitter.event().name(event.name()).data(event.data(), MediaType.APPLICATION_JSON));
                    sent = event;
                } else if (round % KEEP_ALIVE.dividedBy(INTERVAL) == 0) {
                    emitter.send(SseEmitter.event().comment(""));
                }
                Thread.sleep(INTERVAL);
            }
        } catch (IOException | IllegalStateException | InterruptedException _) {
            // The client has disconnected, or the stream has timed out.
        } finally {
            places.release();
        }
    }

    /// Returns the latest overview. All clients are operators, so they can share one query result.
    private synchronized Event current(Optional<String> authorization) throws InterruptedException {
        if (latest == null || System.nanoTime() - latestNs >= INTERVAL.toNanos()) {
            try {
                latest = new Event(
                        "insights", Responses.Overview.of(queries.ask(Responses.Overview.question(), authorization)));
            } catch (UnavailableException e) {
                latest = new Event("unavailable", InsightsExceptionHandler.problem(e));
            }
            latestNs = System.nanoTime();
        }
        return latest;
    }
}
