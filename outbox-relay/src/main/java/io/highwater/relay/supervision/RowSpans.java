package io.highwater.relay.supervision;

import io.highwater.router.internal.OutboxRow;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Adds a span for a row's time in the outbox to the trace that wrote the row. The record keeps the row's own
/// `traceparent`, so that a duplicate is identical to the original.
///
/// Thread-safety: any thread.
final class RowSpans {

    private final Tracer tracer;

    RowSpans(OpenTelemetry telemetry) {
        this.tracer = telemetry.getTracer("io.highwater.relay");
    }

    /// Records the span, unless the row has no sampled trace.
    void sent(OutboxRow row, Instant acknowledged) {
        Context writer = W3CTraceContextPropagator.getInstance().extract(Context.root(), row, RowSpans::header);
        if (!Span.fromContext(writer).getSpanContext().isSampled()) {
            return;
        }
        tracer.spanBuilder("send " + row.topic())
                .setParent(writer)
                .setSpanKind(SpanKind.PRODUCER)
                // The database's clock may be ahead.
                .setStartTimestamp(row.created().isBefore(acknowledged) ? row.created() : acknowledged)
                .setAttribute("messaging.system", "kafka")
                .setAttribute("messaging.operation.name", "send")
                .setAttribute("messaging.destination.name", row.topic())
                .setAttribute("messaging.message.id", row.id())
                .setAttribute("cloudevents.event_type", row.type())
                .startSpan()
                .end(acknowledged);
    }

    private static @Nullable String header(@Nullable OutboxRow row, String name) {
        if (row == null) {
            return null;
        }
        return switch (name) {
            case "traceparent" -> row.traceparent();
            case "tracestate" -> row.tracestate();
            default -> null;
        };
    }
}
