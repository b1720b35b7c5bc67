package io.highwater.broker.settings;

import java.util.List;

/// Settings for the node's metrics and for client metrics.
interface MetricsSettings {
    Section METRICS = Section.of(Scope.READ_ONLY, "Metrics");

    Setting<String> HTTP_HOST =
            METRICS.text("highwater.http.host", "127.0.0.1").is("Address of the page with metrics and health.");
    Setting<Integer> HTTP_PORT = METRICS.integer("highwater.http.port", 9404)
            .between(-1, 65_535)
            .is("Port of the page with metrics and health; 0 is any free one, -1 none.");
    List<Setting<?>> METRICS_UNSUPPORTED = List.of(
            METRICS.list("metric.reporters", "org.apache.kafka.common.metrics.JmxReporter")
                    .dynamic()
                    .withoutEffect("metrics are served as Prometheus text on highwater.http.port")
                    .is("Classes that hear of metrics."),
            METRICS.integer("metrics.num.samples", 2)
                    .atLeast(1)
                    .withoutEffect("metrics are served as Prometheus text on highwater.http.port")
                    .is("Samples over which metrics are computed."),
            METRICS.text("metrics.recording.level", "INFO")
                    .withoutEffect("metrics are served as Prometheus text on highwater.http.port")
                    .is("How detailed metrics are."),
            METRICS.longInteger("metrics.sample.window.ms", 30_000)
                    .atLeast(1)
                    .withoutEffect("metrics are served as Prometheus text on highwater.http.port")
                    .is("Length of a sample."),
            METRICS.list("kafka.metrics.reporters", "")
                    .withoutEffect("metrics are served as Prometheus text on highwater.http.port")
                    .is("Classes that hear of older metrics."),
            METRICS.integer("kafka.metrics.polling.interval.secs", 10)
                    .atLeast(1)
                    .withoutEffect("metrics are served as Prometheus text on highwater.http.port")
                    .is("How often they hear of them."),
            METRICS.integer("telemetry.max.bytes", 1_048_576)
                    .atLeast(1)
                    .withoutEffect("client telemetry is not part of this version")
                    .is("Largest report of metrics that a client may send."));

    Section SUBSCRIPTIONS = Section.withoutEffect(
            Scope.CLIENT_METRICS,
            "Metrics of clients",
            "the broker asks no client for metrics; subscriptions are kept for the tools that manage them");

    List<Setting<?>> SUBSCRIPTIONS_UNSUPPORTED = List.of(
            SUBSCRIPTIONS.list("metrics", "").is("Prefixes of the names of wanted metrics; * is all."),
            SUBSCRIPTIONS
                    .integer("interval.ms", 300_000)
                    .between(100, 3_600_000)
                    .is("How often clients push."),
            SUBSCRIPTIONS
                    .list("match", "")
                    .limit(Limit.Form.CLIENT_MATCH)
                    .is("Which clients are meant, as attribute=pattern."));
}
