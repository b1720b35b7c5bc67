package io.highwater.listeners.internal.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GenerationTest {
    @Test
    void theTimeLeftFollowsFromTheRateSoFar() {
        var generation = replay(350, Duration.ofSeconds(30), Duration.ofSeconds(30));

        assertThat(generation.summary("counts")).isEqualTo("has read 250 of 1000 offsets (25%), about 1m30s left");
    }

    @ParameterizedTest
    @CsvSource({"4, 4, true", "600, 600, false", "700, 100, false", "560, 56, true"})
    void theEndsAreMeasuredAgainUntilAStretchIsShort(int wholeSeconds, int stretchSeconds, boolean isLast) {
        var generation = replay(1_100, Duration.ofSeconds(wholeSeconds), Duration.ofSeconds(stretchSeconds));

        assertThat(generation.hasRecentEnds()).isEqualTo(isLast);
    }

    private static Generation replay(long nextOffset, Duration ofStart, Duration ofEnds) {
        var partitions = Map.of(new TopicPartition("loans", 0), new Progress("id", 100, nextOffset, 1_100, Set.of()));
        return new Generation(1, "", null, partitions, new Generation.Ages(ofStart, ofEnds), false);
    }
}
