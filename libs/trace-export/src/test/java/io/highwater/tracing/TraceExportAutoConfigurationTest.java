package io.highwater.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.observation.ObservationPredicate;
import io.micrometer.tracing.exporter.SpanExportingPredicate;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class TraceExportAutoConfigurationTest {
    private static final String ENDPOINT = "otel.exporter.zipkin.endpoint=";

    private final ApplicationContextRunner plain =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(TraceExportAutoConfiguration.class));
    private final ApplicationContextRunner withZipkin =
            plain.withPropertyValues(ENDPOINT + "http://localhost:9411/api/v2/spans");

    @Test
    void withoutZipkinNothingIsSentOrDropped() {
        plain.run(context -> assertThat(context)
                .doesNotHaveBean(SpanExporter.class)
                .doesNotHaveBean(SpanExportingPredicate.class)
                .doesNotHaveBean(ObservationPredicate.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {ENDPOINT, "otel.traces.exporter=otlp", "otel.traces.exporter=none"})
    void aZipkinThatIsSwitchedOffChangesNothing(String setting) {
        withZipkin
                .withPropertyValues(setting)
                .run(context -> assertThat(context).doesNotHaveBean(TraceExportAutoConfiguration.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "zipkin", "otlp,zipkin"})
    void zipkinMayBeOneOfTheExporters(String exporters) {
        withZipkin
                .withPropertyValues("otel.traces.exporter=" + exporters)
                .run(context -> assertThat(context).hasSingleBean(SpanExporter.class));
    }

    @Test
    void anExporterOfTheApplicationStays() {
        var own = SpanExporter.composite();

        withZipkin
                .withBean("zipkinSpanExporter", SpanExporter.class, () -> own)
                .run(context -> assertThat(context).getBean(SpanExporter.class).isSameAs(own));
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:9411", "http://localhost:9411", "ftp://localhost/spans"})
    void anAddressThatCannotWorkIsRefusedWithAnExample(String address) {
        plain.withPropertyValues(ENDPOINT + address)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("such as http://localhost:9411/api/v2/spans"));
    }
}
