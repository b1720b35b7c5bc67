package io.highwater.outbox.internal.message;

import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Supplies the current span as W3C headers, so that the trace continues beyond the relay.
@FunctionalInterface
public interface TraceContext {
    /// A trace context without headers, for services without tracing.
    TraceContext NONE = () -> Headers.ABSENT;

    Headers current();

    /// Returns a trace context that injects the current span of `tracer` with `propagator`.
    static TraceContext of(Tracer tracer, Propagator propagator) {
        return () -> {
            var span = tracer.currentSpan();
            if (span == null) {
                return Headers.ABSENT;
            }
            var headers = new HashMap<String, String>();
            propagator.inject(span.context(), headers, Headers::put);
            return new Headers(headers.get("traceparent"), headers.get("tracestate"));
        };
    }

    /// The trace headers of one message, each `null` if absent.
    record Headers(@Nullable String traceparent, @Nullable String tracestate) {
        public static final Headers ABSENT = new Headers(null, null);

        /// Width of `outbox_event.tracestate`. The W3C standard permits dropping a longer value.
        private static final int MAX_TRACESTATE_CHARS = 512;

        public Headers {
            tracestate = tracestate == null || tracestate.length() > MAX_TRACESTATE_CHARS ? null : tracestate;
        }

        public Headers(String traceparent) {
            this(traceparent, null);
        }

        private static void put(@Nullable Map<String, String> carrier, String name, String value) {
            if (carrier != null) {
                carrier.put(name, value);
            }
        }
    }
}
