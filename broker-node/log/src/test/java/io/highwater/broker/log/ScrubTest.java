package io.highwater.broker.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.epoch.LeaderEpochCheckpointFile;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.DamagedRange;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubTest {
    private static final Path CHECKPOINT = LogFixture.DIRECTORY.resolve(LeaderEpochCheckpointFile.FILE_NAME);

    private final LogFixture fixture = new LogFixture().with("segment.bytes", 400);

    private PartitionLog logOf(int batches) {
        var log = fixture.open();
        for (var i = 0; i < batches; i++) {
            fixture.append(log, "v" + i);
        }
        LogFixture.flush(log);
        return log;
    }

    private static List<DamagedRange> scrub(PartitionLog log) {
        var found = new ArrayList<DamagedRange>();
        var next = log.scrubber().prepare(0);
        while (next.isPresent()) {
            try (var task = next.get()) {
                while (task.step(1) > 0) {
                    assertThat(task.baseOffset()).isNotNegative();
                }
                found.addAll(log.scrubber().scrubbed(task));
                next = log.scrubber().prepare(task.baseOffset() + 1);
            }
        }
        return found;
    }

    @Test
    void nothingIsFoundInAGoodLog() {
        assertThat(scrub(logOf(30))).isEmpty();
    }

    @Test
    void onlySegmentsThatAreClosedAndOnTheDiskAreRead() {
        var log = fixture.open();
        for (var i = 0; i < 10; i++) {
            fixture.append(log, "v" + i);
        }

        assertThat(log.scrubber().prepare(0)).isEmpty();
    }

    private static boolean isRefused(PartitionLog log, long offset) {
        try {
            log.read(offset, 1, true, Long.MAX_VALUE);
            return false;
        } catch (CorruptBatchException _) {
            return true;
        }
    }

    @Test
    void aBitFlippedAnywhereIsFoundAndNeverServed() {
        var log = logOf(12);
        var whole = fixture.disk.readAll(fixture.file(0, ".log"));
        var batchSize = whole.length / 5;
        for (var bit = 0; bit < whole.length * 8; bit += 3) {
            var damaged = whole.clone();
            damaged[bit / 8] ^= (byte) (1 << (bit % 8));
            fixture.disk.tamper(fixture.file(0, ".log"), damaged);

            scrub(log);

            var batch = bit / 8 / batchSize;
            assertThat(isRefused(log, batch)).as("bit %s", bit).isTrue();
            if (batch > 0) {
                assertThat(Batches.readAll(log, 0, 1, batch)).as("bit %s", bit).hasSize(batch);
            }
            assertThat(Batches.readAll(log, 5, 1 << 20, Long.MAX_VALUE))
                    .as("bit %s", bit)
                    .hasSize(7);
        }
        fixture.disk.tamper(fixture.file(0, ".log"), whole);
        scrub(log);

        assertThat(Batches.readAll(log)).hasSize(12);
    }

    @Test
    void anIndexThatIsRebuiltDuringItsScrubIsNotRepairedAgain() {
        fixture.with("index.interval.bytes", 1);
        var log = logOf(12);
        var index = fixture.file(0, ".index");
        var damaged = fixture.disk.readAll(index);
        damaged[7] ^= 1;
        fixture.disk.tamper(index, damaged);

        try (var late = log.scrubber().prepare(0).orElseThrow()) {
            late.step(Integer.MAX_VALUE);
            scrub(log);
            log.scrubber().scrubbed(late);
        }

        assertThat(fixture.reported).hasSize(1);
    }

    /// A flip that breaks the order of the entries is found at their first use, and any other by the scrub.
    @ParameterizedTest
    @ValueSource(strings = {".index", ".timeindex"})
    void aBitFlippedInAnIndexIsReportedOnceAndRepaired(String suffix) {
        fixture.with("index.interval.bytes", 1);
        try (var log = fixture.open()) {
            for (var i = 0; i < 9; i++, fixture.nowMs++) {
                fixture.append(log, "v" + i);
            }
            LogFixture.flush(log);
        }
        for (long segment : List.of(0L, 5L)) {
            var index = fixture.file(segment, suffix);
            var whole = fixture.disk.readAll(index);
            assertThat(whole).isNotEmpty();
            for (var bit = 0; bit < whole.length * 8; bit++) {
                var damaged = whole.clone();
                damaged[bit / 8] ^= (byte) (1 << (bit % 8));
                fixture.disk.tamper(index, damaged);
                fixture.reported.clear();

                try (var log = fixture.open(new LogState(0, 9, true))) {
                    // This read is the first use. A wrong position that is still in order fails it until the scrub.
                    var _ = isRefused(log, 1);
                    log.scrubber().verify();
                    assertThat(fixture.reported)
                            .as("bit %s of %s", bit, index)
                            .containsExactly(fixture.file(segment, ".log"));
                    fixture.reported.clear();
                    fixture.scrubFindsNothing(log);
                    assertThat(Batches.readAll(log)).hasSize(9);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".index", ".timeindex"})
    void anIndexThatIsStillPaddedIsNoDamage(String suffix) {
        fixture.with("index.interval.bytes", 1);
        logOf(4).close();
        var index = fixture.file(0, suffix);
        fixture.disk.tamper(index, Arrays.copyOf(fixture.disk.readAll(index), 24_000));

        var log = fixture.open(new LogState(0, 4, true));

        fixture.scrubFindsNothing(log);
        assertThat(Batches.readAll(log)).hasSize(4);
    }

    /// The summary of a closed log lists the entries that the full disk has kept out of the file.
    @Test
    void anIndexThatAFullDiskHasCutShortIsNoDamage() {
        var log = fixture.with("segment.ms", 1_000).open();
        fixture.append(log, "v0");
        LogFixture.flush(log);
        fixture.nowMs += 5_000;
        fixture.disk.setFreeBytes(0);
        fixture.append(log, "refused after the roll");
        fixture.disk.setFreeBytes(1 << 20);
        fixture.append(log, "v1");
        LogFixture.flush(log);
        log.close();
        assertThat(fixture.disk.readAll(fixture.file(0, ".timeindex"))).isEmpty();

        var reopened = fixture.open(new LogState(0, 2, true, log.closed()));

        assertThat(Batches.readAll(reopened)).hasSize(2);
        fixture.scrubFindsNothing(reopened);
    }

    @Test
    void anIndexIsNotBlamedForASegmentThatEndsInsideABatch() {
        fixture.with("index.interval.bytes", 1);
        logOf(9).close();
        var whole = fixture.disk.readAll(fixture.file(0, ".log"));
        fixture.disk.tamper(fixture.file(0, ".log"), Arrays.copyOf(whole, whole.length / 2));

        assertThat(isRefused(fixture.open(new LogState(0, 9, true)), 0)).isTrue();
        assertThat(fixture.reported).isEmpty();
    }

    @Test
    void aFlippedEpochIsFoundAmongChangesOfTheLeader() {
        var log = fixture.openWithEpochs(2, 2, 3, 6, 6, 7, 7);

        for (var batch = 0; batch < 5; batch++) {
            for (var bit = 0; bit < Integer.SIZE; bit++) {
                fixture.reported.clear();
                fixture.flipEpoch(batch, 1 << bit);
                scrub(log);

                assertThat(isRefused(log, batch) || fixture.reported.contains(CHECKPOINT))
                        .as("bit %s of batch %s", bit, batch)
                        .isTrue();
                fixture.flipEpoch(batch, 1 << bit);
                assertThat(scrub(log)).isEmpty();
            }
        }
    }

    /// A checkpoint without a checksum, as Apache Kafka writes it, may itself be the damaged file.
    @ParameterizedTest
    @ValueSource(strings = {"2\n2 0\n6 3", "3\n2 0\n3 1\n6 3", "3\n2 0\n3 2\n7 3", "1\n2 0"})
    void aWrongCheckpointIsReportedAndCostsNoRecord(String entries) {
        var log = reopenedWith(entries);

        assertThat(scrub(log)).isEmpty();
        assertThat(fixture.reported).contains(CHECKPOINT);
        assertThat(Batches.readAll(log)).hasSize(7);
    }

    /// Apache Kafka also checkpoints epochs without records.
    @ParameterizedTest
    @ValueSource(strings = {"0", "1\n6 3", "5\n1 0\n2 0\n3 2\n6 3\n9 7"})
    void aCheckpointMayLackEarlyEpochsAndHaveEmptyOnes(String entries) {
        assertThat(scrub(reopenedWith(entries))).isEmpty();
        assertThat(fixture.reported).isEmpty();
    }

    private PartitionLog reopenedWith(String entries) {
        fixture.openWithEpochs(2, 2, 3, 6, 6, 6, 6).close();
        fixture.disk.tamper(CHECKPOINT, ("0\n" + entries + "\n").getBytes(UTF_8));
        return fixture.open(new LogState(0, 7, true));
    }

    /// Apache Kafka wrote no leader epoch into batches that it converted from older formats.
    @Test
    void aBatchWithoutAnEpochIsNoDamage() {
        var log = fixture.openWithEpochs(0, 0, 0, 0, 0, 0);
        fixture.flipEpoch(2, -1);

        assertThat(scrub(log)).isEmpty();
        assertThat(fixture.reported).isEmpty();
    }

    @Test
    void epochsThatWereCutOffAtEitherEndAreNoDamage() {
        var log = fixture.openWithEpochs(1, 2, 3, 8, 8, 8, 8);
        log.truncateTo(3, fixture.nowMs).run();
        for (var i = 0; i < 4; i++) {
            log.append(Batches.of(fixture.nowMs, "v0"), 5, AppendOrigin.CLIENT, fixture.nowMs);
        }
        log.deleteRecords(2);
        LogFixture.flush(log);

        assertThat(scrub(log)).isEmpty();
        assertThat(fixture.reported).isEmpty();
    }

    @Test
    void aDamageIsReportedOnce() {
        var log = logOf(12);
        var whole = fixture.disk.readAll(fixture.file(0, ".log"));
        whole[whole.length - 1] ^= 1;
        fixture.disk.tamper(fixture.file(0, ".log"), whole);

        assertThat(scrub(log)).hasSize(1);
        assertThat(scrub(log)).isEmpty();
    }

    /// Another replica sends the same batches, a few at a time.
    @Test
    void aDamagedSegmentIsWrittenAnewFromWhatAnotherReplicaHas() {
        var log = logOf(12);
        var file = fixture.file(0, ".log");
        var whole = fixture.disk.readAll(file);
        var damaged = whole.clone();
        damaged[whole.length / 2] ^= 1;
        fixture.disk.tamper(file, damaged);
        scrub(log);
        assertThat(log.scrubber().hasDamage()).isTrue();

        try (var repair = log.cleaner().prepareRepair(fixture.nowMs).orElseThrow()) {
            var batchSize = whole.length / 5;
            while (!repair.work().isComplete()) {
                var position = (int) repair.work().nextOffset() * batchSize;
                var size = Math.min(batchSize * 2 + 1, whole.length - position);
                assertThat(repair.work().take(Unpooled.copiedBuffer(whole, position, size)))
                        .isTrue();
            }
            log.cleaner().swapIn(repair.finish()).run();
        }

        assertThat(log.scrubber().hasDamage()).isFalse();
        assertThat(fixture.disk.readAll(file)).isEqualTo(whole);
        assertThat(Batches.readAll(log)).hasSize(12);
    }

    @Test
    void aRepairTakesNothingThatIsDamagedItself() {
        var log = logOf(12);
        var file = fixture.file(0, ".log");
        var damaged = fixture.disk.readAll(file);
        damaged[damaged.length / 5 - 1] ^= 1;
        fixture.disk.tamper(file, damaged);
        scrub(log);

        try (var repair = log.cleaner().prepareRepair(fixture.nowMs).orElseThrow()) {
            assertThat(repair.work().take(Unpooled.copiedBuffer(damaged))).isFalse();
        }
    }
}
