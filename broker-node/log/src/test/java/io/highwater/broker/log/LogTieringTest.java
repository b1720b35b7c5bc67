package io.highwater.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.producer.RemoteLogAuxState;
import io.highwater.broker.log.store.SimulatedCrash;
import io.highwater.broker.protocol.record.ControlRecordType;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LogTieringTest {
    private static final long PRODUCER = 7;

    private static LogFixture fixture() {
        return new LogFixture().with("remote.storage.enable", true).with("local.retention.bytes", 0);
    }

    /// Returns a log of five closed segments, each with one batch of the same producer in a new leader epoch.
    private static PartitionLog filled(LogFixture fixture) {
        var log = fixture.open();
        for (var i = 0; i < 5; i++) {
            log.append(Batches.idempotent(PRODUCER, 0, i, "v"), i, AppendOrigin.CLIENT, fixture.nowMs);
            log.tiering().rollIfExpired(fixture.nowMs);
        }
        LogFixture.flush(log);
        return log;
    }

    private static void beginAt(PartitionLog log, RemoteLogAuxState auxState) {
        log.tiering().save(auxState);
        log.tiering().beginAt(auxState, 0, 0).run();
    }

    private static void knowsItsHistory(LogFixture fixture, PartitionLog log) {
        assertThat(log.logStartOffset()).isZero();
        assertThat(log.endOffsetFor(1).endOffset()).isEqualTo(2);
        assertThat(fixture.append(log, Batches.idempotent(PRODUCER, 0, 1, "v")).baseOffset())
                .as("a repeated batch")
                .isEqualTo(1);
        assertThat(log.nextOffset()).isEqualTo(5);
    }

    @Test
    void aCrashAtAnyStepOfDroppingKeepsStartEpochsAndProducers() {
        for (var step = 1; step < 60; step++) {
            var fixture = fixture();
            var log = filled(fixture);
            fixture.disk.crashAfter(step);
            try {
                beginAt(log, log.tiering().auxState(4));
            } catch (SimulatedCrash _) {
                // Expected: the injected crash.
            }
            fixture.disk.crash(new Random(step));

            var recovered = fixture.open();
            assertThat(recovered.localStartOffset()).isIn(0L, 4L);
            knowsItsHistory(fixture, recovered);
        }
    }

    @Test
    void withTheEmptyPrehistoryOfAnEarlierReleaseOldEpochsAreUnknownRatherThanWrong() {
        var fixture = fixture();
        var log = filled(fixture);
        var auxState = log.tiering().auxState(4);
        fixture.disk.write(fixture.file(4, RemoteLogAuxState.SUFFIX), new byte[0]);
        log.tiering().beginAt(auxState, 0, 0).run();
        fixture.disk.killProcess();

        var recovered = fixture.open();

        assertThat(recovered.tiering().hasAuxState()).isTrue();
        assertThat(recovered.epochs().epochOf(3)).isNegative();
        assertThat(recovered.epochs().epochOf(4)).isEqualTo(4);
    }

    @Test
    void preallocatedBlocksLetSegmentsLeaveAFullDisk() {
        var fixture = fixture();
        var log = filled(fixture);
        log.tiering().preallocateAuxState();
        fixture.disk.setFreeBytes(0);

        beginAt(log, log.tiering().auxState(4));
        fixture.disk.crash(new Random(1));
        fixture.disk.setFreeBytes(Long.MAX_VALUE);

        var recovered = fixture.open();
        assertThat(recovered.localStartOffset()).isEqualTo(4);
        knowsItsHistory(fixture, recovered);
    }

    @Test
    void aNewReplicaKnowsWhatItNeverHad() {
        var fixture = fixture();
        beginAt(fixture.open(), filled(fixture()).tiering().range(4).auxState());
        fixture.disk.killProcess();

        knowsItsHistory(fixture, fixture.open());
    }

    @Test
    void aCutAmongRemoteRecordsDoesNotRaiseTheStart() {
        var log = filled(fixture());
        beginAt(log, log.tiering().auxState(4));
        log.truncateTo(2, 0);

        assertThat(log.logStartOffset()).isZero();
        assertThat(log.nextOffset()).isZero();
    }

    @Test
    @Tag("full")
    void aRangeHasBoundedAbortsAndNamesThoseThatEndBehindIt() {
        var fixture = fixture();
        var log = fixture.open();
        fixture.append(log, Batches.transactional(1, 0, "long"));
        for (var i = 0; i <= 10_000; i++) {
            fixture.append(log, Batches.transactional(PRODUCER, i, "v"));
            log.append(Batches.marker(PRODUCER, ControlRecordType.ABORT), 0, AppendOrigin.INTERNAL, 0);
        }
        log.append(Batches.marker(1, ControlRecordType.ABORT), 0, AppendOrigin.INTERNAL, 0);
        log.tiering().rollIfExpired(0);

        var range = log.tiering().range(0);
        assertThat(range.endOffset()).isEqualTo(20_001);
        assertThat(range.aborted()).hasSize(10_001);
        assertThat((long) range.records().sizeInBytes())
                .isEqualTo(log.size() - log.tiering().bytesFrom(20_001));
    }
}
