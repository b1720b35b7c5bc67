package io.highwater.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that retention deletes only records beyond its limits, for any timestamps that producers send.
///
/// `-Dsim.seed=7` replays one seed, `-Dsim.seeds=5000` runs many.
class RetentionTest {
    static IntStream seeds() {
        var only = Integer.getInteger("sim.seed");
        return only == null ? IntStream.range(0, Integer.getInteger("sim.seeds", 300)) : IntStream.of(only);
    }

    /// A batch in the log.
    ///
    /// @param countedMs the batch's timestamp, or its append time if the timestamp was in the future
    private record Stored(long offset, long nextOffset, long countedMs, int bytes) {}

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingGoesThatMustStay(int seed) {
        var random = new SplittableRandom(seed);
        var retentionMs = random.nextInt(4) == 0 ? -1 : random.nextLong(1, 2_000);
        var retentionBytes = random.nextInt(3) == 0 ? -1 : random.nextLong(0, 4_000);
        var fixture = new LogFixture()
                .with("segment.bytes", random.nextInt(150, 900))
                .with("segment.ms", random.nextInt(100, 100_000))
                .with("message.timestamp.after.max.ms", Long.MAX_VALUE)
                .with("retention.ms", retentionMs)
                .with("retention.bytes", retentionBytes);
        fixture.nowMs = 1_000_000;
        var log = fixture.open();
        var stored = new ArrayList<Stored>();
        for (var step = 0; step < 120; step++) {
            fixture.nowMs += random.nextInt(60);
            if (random.nextInt(8) > 0) {
                stored.add(append(fixture, log, random));
                continue;
            }
            var before = log.logStartOffset();
            var highWatermark = random.nextLong(before, log.nextOffset() + 1);

            log.deleteOldSegments(fixture.nowMs, highWatermark).run();

            var start = log.logStartOffset();
            assertThat(start).as("seed %s", seed).isBetween(before, Math.max(before, highWatermark));
            for (var batch : stored) {
                if (batch.offset() >= before && batch.offset() < start) {
                    var isExpired = retentionMs >= 0 && fixture.nowMs - batch.countedMs() > retentionMs;
                    var isOutgrown = retentionBytes >= 0 && bytesAfter(stored, batch) >= retentionBytes;
                    assertThat(isExpired || isOutgrown)
                            .as("seed %s: %s may go at %s", seed, batch, fixture.nowMs)
                            .isTrue();
                }
            }
        }
    }

    private static Stored append(LogFixture fixture, PartitionLog log, SplittableRandom random) {
        var timestamp = switch (random.nextInt(5)) {
            case 0 -> fixture.nowMs + random.nextLong(1_000_000_000);
            case 1 -> fixture.nowMs - random.nextInt(5_000);
            default -> fixture.nowMs;
        };
        var batch = Batches.of(timestamp, "v".repeat(random.nextInt(100)));
        var bytes = batch.readableBytes();
        var offset = fixture.append(log, batch).baseOffset();
        return new Stored(offset, log.nextOffset(), Math.min(timestamp, fixture.nowMs), bytes);
    }

    private static long bytesAfter(List<Stored> stored, Stored batch) {
        return stored.stream()
                .filter(other -> other.offset() > batch.offset())
                .mapToLong(Stored::bytes)
                .sum();
    }

    @Test
    void aTimestampFromTheFutureKeepsNothingForEver() {
        var fixture = new LogFixture()
                .with("retention.ms", 1_000)
                .with("segment.bytes", 200)
                .with("message.timestamp.after.max.ms", Long.MAX_VALUE);
        var log = fixture.open();
        for (var i = 0; i < 10; i++) {
            fixture.append(log, Batches.of(fixture.nowMs + 1_000_000_000L, "value " + i));
        }
        fixture.nowMs += 1_001;

        log.deleteOldSegments(fixture.nowMs, log.nextOffset()).run();

        assertThat(log.logStartOffset()).isEqualTo(10);
    }

    /// Operators empty a topic by briefly setting `retention.bytes=0`.
    @Test
    void noBytesKeepNothing() {
        var fixture = new LogFixture().with("retention.ms", -1).with("retention.bytes", 0);
        var log = fixture.open();
        fixture.append(log, Batches.of(fixture.nowMs, "value"));

        log.deleteOldSegments(fixture.nowMs, log.nextOffset()).run();

        assertThat(log.logStartOffset()).isEqualTo(1);
    }
}
