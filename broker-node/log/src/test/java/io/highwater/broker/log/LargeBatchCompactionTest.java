package io.highwater.broker.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.cleanup.CleanerStats;
import io.highwater.broker.log.cleanup.CompactionObserver;
import io.highwater.broker.log.cleanup.CompactionSettings;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.Header;
import io.highwater.broker.protocol.record.Record;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests compaction of batches whose decompressed size far exceeds the cleaner's memory.
@Tag("full")
class LargeBatchCompactionTest {
    private static final int MEMORY = 1 << 16;
    private static final int LARGE = 16 * MEMORY;

    private final LogFixture fixture = new LogFixture()
            .with("cleanup.policy", "compact")
            .with("segment.ms", 1_000)
            .with("delete.retention.ms", 1_000)
            .with("max.message.bytes", 10 * LARGE);

    @ParameterizedTest
    @EnumSource
    void deletedKeysStayDeletedAndTheOthersWhole(Compression codec) {
        PartitionLog log = fixture.open();
        String longKey = "k".repeat(LARGE);
        append(log, Compression.NONE, "deleted by it", "old");
        long writtenMs = append(
                log,
                codec,
                "deleted in it",
                "x".repeat(LARGE),
                "deleted by it",
                null,
                longKey + 1,
                "replaced",
                longKey + 2,
                "y".repeat(LARGE));
        long laterMs = append(log, Compression.NONE, "deleted in it", null, longKey + 1, "new");

        long cleanedUpTo = 0;
        for (int round = 0; round < 3; round++) {
            append(log, Compression.NONE, "traffic", "");
            LogFixture.flush(log);
            cleanedUpTo = compact(log, cleanedUpTo).endOffset();
        }

        assertThat(recordsAt(log, 0)).containsExactly(record(4, writtenMs, longKey + 2, "y".repeat(LARGE)));
        assertThat(recordsAt(log, 5)).containsExactly(record(6, laterMs, longKey + 1, "new"));
    }

    @Test
    void aBatchWithMoreKeysThanTheMapHoldsIsCompactedInRounds() {
        PartitionLog log = fixture.open();
        String[] pairs = IntStream.range(0, 20_000)
                .mapToObj(i -> i % 2 == 0 ? "a key of some length " + i % 10_000 : "value " + i)
                .toArray(String[]::new);
        long writtenMs = append(log, Compression.GZIP, pairs);
        append(log, Compression.NONE, "traffic", "");
        LogFixture.flush(log);

        // The offset map holds a fifth of the keys.
        for (long cleanedUpTo = 0; cleanedUpTo < 10_000; ) {
            cleanedUpTo = compact(log, cleanedUpTo).endOffset();
        }

        assertThat(recordsAt(log, 0))
                .isEqualTo(IntStream.range(5_000, 10_000)
                        .mapToObj(i -> record(i, writtenMs, pairs[2 * i], pairs[2 * i + 1]))
                        .toList());
    }

    @Test
    void aTimestampIsFoundInABatchOfAnyAcceptedSize() {
        PartitionLog log = fixture.open();
        fixture.append(
                log,
                new RecordBatchBuilder(Compression.ZSTD)
                        .append(fixture.nowMs - 1, new byte[1], new byte[Compression.DEFAULT_MAX_DECOMPRESSED])
                        .append(fixture.nowMs, new byte[1], new byte[1])
                        .build(Batches.ALLOCATOR));

        assertThat(log.offsetForTimestamp(fixture.nowMs))
                .map(OffsetAndTimestamp::offset)
                .contains(1L);
    }

    private static List<Record> recordsAt(PartitionLog log, long offset) {
        var found = (FetchResult.FetchData) log.read(offset, 10 * LARGE, true, log.nextOffset());
        var records = new ArrayList<Record>();
        Batches.first(Batches.bytes(found.records())).records().forEachRemaining(records::add);
        return records;
    }

    private static Record record(long offset, long timestampMs, String key, String value) {
        return new Record(
                offset,
                timestampMs,
                Unpooled.copiedBuffer(key, UTF_8),
                value == null ? null : Unpooled.copiedBuffer(value, UTF_8),
                List.of(new Header("h", null)));
    }

    private CleanerStats compact(PartitionLog log, long cleanedUpTo) {
        var dirtiness = log.cleaner().dirtiness(cleanedUpTo, log.nextOffset(), log.nextOffset(), fixture.nowMs);
        try (var compaction = log.cleaner().prepareCompaction(dirtiness)) {
            return compaction
                    .work()
                    .run(
                            new CompactionSettings(1 << 16, 1 << 16, 1, 2, fixture.nowMs),
                            CompactionObserver.NONE,
                            group -> log.cleaner()
                                    .swapIn(compaction.finished(group))
                                    .run());
        }
    }

    /// Appends one batch in a new segment and returns its timestamp.
    private long append(PartitionLog log, Compression codec, String... keysAndValues) {
        fixture.nowMs += 2_000;
        var batch = new RecordBatchBuilder(codec);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            batch.append(record(i / 2, fixture.nowMs, keysAndValues[i], keysAndValues[i + 1]));
        }
        fixture.append(log, batch.build(Batches.ALLOCATOR));
        return fixture.nowMs;
    }
}
