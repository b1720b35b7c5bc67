package io.highwater.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.record.ControlRecordType;
import org.junit.jupiter.api.Test;

/// Checks that the log neither deletes nor trusts data on the basis of a write that failed on a full disk.
class FullDiskTest {
    private static final long PRODUCER = 7;
    private static final long LATER_MS = 1_000_000;

    private final LogFixture fixture = new LogFixture().with("retention.ms", 1);

    @Test
    void expiredSegmentsStayUntilASnapshotHasTheirProducers() {
        var log = fixture.open();
        fixture.append(log, Batches.idempotent(PRODUCER, 0, 0, "once"));
        fixture.disk.setFreeBytes(0);

        assertThat(log.deleteOldSegments(LATER_MS, 1).isEmpty()).isTrue();
        assertThat(fixture.disk.exists(fixture.file(1, ".snapshot"))).isFalse();

        fixture.disk.setFreeBytes(Long.MAX_VALUE);
        log.deleteOldSegments(LATER_MS, 1).run();
        fixture.disk.killProcess();

        var recovered = fixture.open();
        assertThat(recovered.logStartOffset()).isEqualTo(1);
        assertThat(fixture.append(recovered, Batches.idempotent(PRODUCER, 0, 0, "once"))
                        .duplicate())
                .isTrue();
    }

    @Test
    void segmentsBeforeTheLastSnapshotMakeRoom() {
        var log = fixture.with("segment.bytes", 100).open();
        fixture.append(log, Batches.idempotent(PRODUCER, 0, 0, "first"));
        fixture.append(log, Batches.idempotent(PRODUCER, 0, 1, "second"));
        fixture.disk.setFreeBytes(0);

        log.deleteOldSegments(LATER_MS, 2).run();

        assertThat(log.logStartOffset()).isEqualTo(1);
    }

    @Test
    void aRecoveryThatIndexesTransactionsKeepsTheProducersOfDroppedSegments() {
        var log = fixture.open();
        fixture.append(log, Batches.idempotent(PRODUCER, 0, 0, "once"));
        log.deleteOldSegments(LATER_MS, 1).run();
        fixture.append(log, Batches.transactional(PRODUCER + 1, 0, "aborted"));
        log.append(Batches.marker(PRODUCER + 1, ControlRecordType.ABORT), 0, AppendOrigin.INTERNAL, fixture.nowMs);
        fixture.disk.killProcess();

        var recovered = fixture.open();

        assertThat(recovered.abortedTransactions(1, 3)).hasSize(1);
        assertThat(fixture.append(recovered, Batches.idempotent(PRODUCER, 0, 0, "once"))
                        .duplicate())
                .isTrue();
    }

    @Test
    void aSnapshotFromBeforeTheDroppedSegmentsDoesNotReopenTheirTransaction() {
        var log = fixture.open();
        fixture.append(log, Batches.transactional(PRODUCER, 0, "committed"));
        log.close();
        log = fixture.open();
        log.append(Batches.marker(PRODUCER, ControlRecordType.COMMIT), 0, AppendOrigin.INTERNAL, fixture.nowMs);
        log.deleteOldSegments(LATER_MS, 2).run();
        fixture.append(log, "later");
        fixture.disk.killProcess();
        fixture.disk.tamper(fixture.file(2, ".snapshot"), new byte[0]);

        assertThat(fixture.open().lastStableOffset(3)).isEqualTo(3);
    }

    @Test
    void aLogWithoutProducersNeedsNoSnapshot() {
        var log = fixture.open();
        fixture.append(log, "plain");
        fixture.disk.setFreeBytes(0);

        log.deleteOldSegments(LATER_MS, 1).run();

        assertThat(log.size()).isZero();
    }
}
