package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.delivery.Notification;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.stereotype.Component;

/// Runs work on a delivery in the trace and MDC of the event that caused it, even for a much later retry.
@Component
class DeliveryTracing {
    private final @Nullable Tracer tracer;
    private final @Nullable Propagator propagator;

    DeliveryTracing(@Nullable Tracer tracer, @Nullable Propagator propagator) {
        this.tracer = tracer;
        this.propagator = propagator;
    }

    void run(Notification notification, Runnable work) {
        try (var _ = MDC.putCloseable("correlationId", notification.orderId().toString());
                var _ = MDC.putCloseable("userId", notification.userId())) {
            runInSpan(notification, work);
        }
    }

    private void runInSpan(Notification notification, Runnable work) {
        if (tracer == null || propagator == null || notification.traceparent().isEmpty()) {
            work.run();
            return;
        }
        var span = propagator
                .extract(Map.of("traceparent", notification.traceparent()), Map::get)
                .name("notification.deliver")
                .tag("channel", notification.channel().name())
                .start();
        try (var _ = tracer.withSpan(span)) {
            work.run();
        } finally {
            span.end();
        }
    }
}
