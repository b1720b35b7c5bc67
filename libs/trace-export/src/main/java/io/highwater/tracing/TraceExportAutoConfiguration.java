package io.highwater.tracing;

import io.micrometer.observation.ObservationPredicate;
import io.micrometer.tracing.exporter.FinishedSpan;
import io.micrometer.tracing.exporter.SpanExportingPredicate;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.exporter.zipkin.ZipkinSpanExporter;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.micrometer.tracing.autoconfigure.ConditionalOnEnabledTracingExport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import zipkin2.reporter.urlconnection.URLConnectionSender;

/// Exports spans to the Zipkin server at `OTEL_EXPORTER_ZIPKIN_ENDPOINT`. Spring Boot itself exports only OTLP, which
/// Zipkin does not accept.
@AutoConfiguration
@ConditionalOnEnabledTracingExport("zipkin")
@Conditional(TraceExportAutoConfiguration.ZipkinIsChosen.class)
public final class TraceExportAutoConfiguration {
    private static final String ENDPOINT = "otel.exporter.zipkin.endpoint";
    private static final int TIMEOUT_MS = 5_000;

    TraceExportAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean(value = ZipkinSpanExporter.class, name = "zipkinSpanExporter")
    @SuppressWarnings("deprecation") // The Zipkin exporter is deprecated in favour of OTLP.
    SpanExporter zipkinSpanExporter(Environment environment) {
        String endpoint = environment.getRequiredProperty(ENDPOINT).strip();

        if (!endpoint.matches("https?://[^/\\s]+/\\S+")) {
            throw new InvalidConfigurationPropertyValueException(
                    ENDPOINT, endpoint, "it must be a URL such as http://localhost:9411/api/v2/spans");
        }
        var sender = URLConnectionSender.newBuilder()
                .endpoint(endpoint)
                .connectTimeout(TIMEOUT_MS)
                .readTimeout(TIMEOUT_MS)
                .build();
        return ZipkinSpanExporter.builder()
                .setSender(new DroppingSender(sender))
                .build();
    }

    /// Drops successful health checks, scrapes, platform timers and parentless cache reads, which bury
    /// the other traces.
    @Bean
    SpanExportingPredicate highwaterWithoutRoutine() {
        return span -> span.getError() != null || !isRoutine(span);
    }

    /// Disables Spring Security's spans, which each filtered-out request would leave as a trace without a root.
    @Bean
    ObservationPredicate highwaterWithoutSecurityFilters() {
        return (name, _) -> !name.startsWith("spring.security.");
    }

    private static boolean isRoutine(FinishedSpan span) {
        Map<String, String> tags = span.getTags();
        String uri = tags.getOrDefault("uri", "");
        return uri.startsWith("/actuator/health")
                || uri.equals("/actuator/prometheus")
                || tags.getOrDefault("code.namespace", "").startsWith("io.highwater.")
                || ("redis".equals(tags.get("db.system")) && !SpanId.isValid(span.getParentId()));
    }

    /// Matches if a Zipkin endpoint is set and selected. As in OpenTelemetry, an empty variable counts as unset.
    static final class ZipkinIsChosen implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            String exporters = environment.getProperty("otel.traces.exporter", "");
            return !environment.getProperty(ENDPOINT, "").isBlank()
                    && (exporters.isBlank() || exporters.contains("zipkin"));
        }
    }
}
