package io.highwater.relay.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.router.internal.OutboxRow;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class RowSpansTest {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String WRITER = "00f067aa0ba902b7";
    private static final String PARENT = "00-" + TRACE + "-" + WRITER;
    private static final Instant WRITTEN = Instant.parse("2026-01-01T00:00:00Z");

    private final List<SpanData> exported = new ArrayList<>();
    private final RowSpans spans = new RowSpans(OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(new Collector()))
                    .build())
            .build());

    @ParameterizedTest
    @CsvSource({"7000, 7000", "-7000, 0"})
    void aSpanLastsFromTheWritingToTheAcknowledgement(long laterNs, long lastsNs) {
        spans.sent(row(PARENT + "-01"), WRITTEN.plusNanos(laterNs));

        assertThat(exported).singleElement().satisfies(span -> {
            assertThat(span.getName()).isEqualTo("send orders");
            assertThat(span.getTraceId()).isEqualTo(TRACE);
            assertThat(span.getParentSpanId()).isEqualTo(WRITER);
            assertThat(span.getEndEpochNanos() - span.getStartEpochNanos()).isEqualTo(lastsNs);
        });
    }

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(strings = {"nonsense", PARENT + "-00", PARENT + "-€€"})
    void aRowWithoutASampledTraceHasNone(String traceparent) {
        spans.sent(row(traceparent), WRITTEN);

        assertThat(exported).isEmpty();
    }

    private static OutboxRow row(String traceparent) {
        return new OutboxRow(
                "1",
                "orders",
                "key",
                "Placed.v1",
                "shop",
                null,
                "{}",
                WRITTEN,
                traceparent,
                "=,no state",
                null,
                null,
                null,
                null);
    }

    private final class Collector implements SpanExporter {
        @Override
        public CompletableResultCode export(Collection<SpanData> ended) {
            exported.addAll(ended);
            return flush();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return flush();
        }
    }
}
