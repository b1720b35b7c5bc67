package io.highwater.broker.server.metrics;

import java.util.concurrent.atomic.LongAdder;

/// Tiered storage metrics. Thread-safety: any thread.
public record TierMetrics(LongAdder uploadedBytes, LongAdder downloadedBytes, LongAdder readErrors) {
    public TierMetrics(MetricRegistry registry) {
        this(
                registry.counter(
                        "highwater_remote_uploaded_bytes_total", "Bytes of segments written to the object store."),
                registry.counter(
                        "highwater_remote_downloaded_bytes_total", "Bytes read from the object store for consumers."),
                registry.counter(
                        "highwater_remote_read_errors_total",
                        "Reads and searches that the object store could not serve."));
    }
}
