package io.highwater.broker.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimingsTest {
    private static final KafkaName NAME = new KafkaName("kafka.network", "RequestMetrics", "TotalTimeMs");
    private static final long MINUTE_NS = 60_000_000_000L;

    private final Timings timings = new Timings(0);

    @Test
    void aPercentileIsAtMostAnEighthTooHigh() {
        LongStream.rangeClosed(1, 1_000).forEach(ms -> timings.record(ms * 1_000_000));

        var times = timings.read(NAME, 0);

        assertThat(times.percentilesMs().get("50")).isBetween(500.0, 562.5);
        assertThat(times.percentilesMs().get("99")).isBetween(990.0, 1_113.75);
        assertThat(times.meanMs()).isEqualTo(500.5);
    }

    @Test
    void percentilesForgetWhatTheCountKeeps() {
        timings.record(600 * MINUTE_NS);
        timings.read(NAME, MINUTE_NS);
        timings.record(1_000_000);

        var times = timings.read(NAME, 2 * MINUTE_NS);

        assertThat(times.percentilesMs().get("999")).isLessThan(2);
        assertThat(times.count()).isEqualTo(2);
    }
}
