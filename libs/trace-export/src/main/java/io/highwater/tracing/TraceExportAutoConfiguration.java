package io.highwater.tracing;

import io.micrometer.tracing.exporter.SpanExportingPredicate;
import io.opentelemetry.exporter.zipkin.ZipkinSpanExporter;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.micrometer.tracing.autoconfigure.ConditionalOnEnabledTracingExport;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import zipkin2.reporter.urlconnection.URLConnectionSender;

/// Sends spans to the Zipkin that `OTEL_EXPORTER_ZIPKIN_ENDPOINT` names. Spring Boot itself sends only OTLP, which
/// Zipkin does not take.
@AutoConfiguration
public final class TraceExportAutoConfiguration {
    private static final String ENDPOINT = "otel.exporter.zipkin.endpoint";
    private static final int TIMEOUT_MS = 5_000;

    TraceExportAutoConfiguration() {}

    @Bean
    @ConditionalOnProperty(ENDPOINT)
    @ConditionalOnEnabledTracingExport("zipkin")
    @SuppressWarnings("deprecation") // in favour of OTLP
    SpanExporter zipkinSpanExporter(Environment environment) {
        String endpoint = environment.getRequiredProperty(ENDPOINT).strip();
        // For OpenTelemetry an empty variable is not set.
        String exporters = environment.getProperty("otel.traces.exporter", "");
        if (endpoint.isEmpty() || !(exporters.isBlank() || exporters.contains("zipkin"))) {
            return SpanExporter.composite();
        }
        if (!endpoint.matches("https?://[^/\\s]+/\\S+")) {
            throw new InvalidConfigurationPropertyValueException(
                    ENDPOINT, endpoint, "it must be a URL such as http://localhost:9411/api/v2/spans");
        }
        var sender = URLConnectionSender.newBuilder()
                .endpoint(endpoint)
                .connectTimeout(TIMEOUT_MS)
                .readTimeout(TIMEOUT_MS)
                .build();
        return ZipkinSpanExporter.builder().setSender(sender).build();
    }

    /// Health checks, scrapes and the platform's own timers would bury the traces of orders. A failure is sent.
    @Bean
    @ConditionalOnProperty(ENDPOINT)
    SpanExportingPredicate highwaterWithoutRoutine() {
        return span -> span.getError() != null || !isRoutine(span.getTags());
    }

    private static boolean isRoutine(Map<String, String> tags) {
        String uri = tags.getOrDefault("uri", "");
        return uri.startsWith("/actuator/health")
                || uri.equals("/actuator/prometheus")
                || tags.getOrDefault("code.namespace", "").startsWith("io.highwater.");
    }
}
