package io.highwater.saga.internal.execution;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.saga.store.StoredSaga;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.MDC;

/// Runs the work for a deadline or an operator in the saga's trace, with the saga id and business key in the MDC.
/// The key is also the correlation id, as in the saga's messages.
public final class SagaTracing {
    /// Width of `saga_instance.traceparent`. A standard `traceparent` header has 55 characters.
    private static final int MAX_TRACEPARENT_CHARS = 64;

    private final TraceContext context;
    private final Spans spans;
    private final String businessKeyName;

    public SagaTracing(TraceContext context, Spans spans, String businessKeyName) {
        this.context = context;
        this.spans = spans;
        this.businessKeyName = businessKeyName;
    }

    /// Runs work in a new span of a trace.
    public interface Spans {
        Spans NONE = (traceparent, name, work) -> work.run();

        void run(String traceparent, String name, Runnable work);
    }

    /// Returns the `traceparent` of the current message, or else of this thread, or else an empty string.
    public String current() {
        return CurrentMessage.get()
                .map(Envelope::traceparent)
                .filter(traceparent -> !traceparent.isEmpty())
                .or(() -> Optional.ofNullable(context.current().traceparent()))
                .filter(traceparent -> traceparent.length() <= MAX_TRACEPARENT_CHARS)
                .orElse("");
    }

    public void continueTrace(StoredSaga saga, String what, Runnable work) {
        // A listener may have put the same keys, and logs with them afterwards.
        var before = Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.<String, String>of());
        MDC.put("sagaId", saga.id().toString());
        MDC.put("correlationId", saga.businessKey());
        MDC.put(businessKeyName, saga.businessKey());
        try {
            spans.run(saga.traceparent(), what, work);
        } finally {
            MDC.setContextMap(before);
        }
    }
}
