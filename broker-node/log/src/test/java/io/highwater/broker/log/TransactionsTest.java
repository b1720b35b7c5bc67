package io.highwater.broker.log;

import static io.highwater.broker.protocol.record.ControlRecordType.ABORT;
import static io.highwater.broker.protocol.record.ControlRecordType.COMMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.DiskFullException;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a log tracks transactions.
class TransactionsTest {
    private final LogFixture fixture =
            new LogFixture().with("segment.bytes", 400).with("retention.ms", -1);
    private PartitionLog log = fixture.open();

    private void append(ByteBuf batch) {
        assertThat(log.append(batch, 0, AppendOrigin.INTERNAL, fixture.nowMs).isAccepted())
                .isTrue();
    }

    /// Appends offsets 0 to 6. Producer 1 spans 0 to 4 (abort), 2 spans 1 to 3 (commit), and 3 is open from 5.
    private void appendThreeTransactions() {
        append(Batches.transactional(1, 0, "a"));
        append(Batches.transactional(2, 0, "b"));
        append(Batches.of(1_000, "plain"));
        append(Batches.marker(2, COMMIT));
        append(Batches.marker(1, ABORT));
        append(Batches.transactional(3, 0, "c"));
        append(Batches.of(1_000, "plain"));
    }

    @Test
    void aTornIndexDoesNotHideThatAnEarlierOneWasNeverFlushed() {
        for (var i = 0; i < 10; i++) {
            append(Batches.transactional(1, i, "a"));
            append(Batches.marker(1, ABORT));
        }
        log.close();
        var files = fixture.disk.list(LogFixture.DIRECTORY).stream()
                .map(entry -> entry.name())
                .filter(name -> name.endsWith(SegmentNames.TXN_INDEX))
                .sorted()
                .map(LogFixture.DIRECTORY::resolve)
                .toList();
        fixture.disk.tamper(files.getFirst(), new byte[0]);
        fixture.disk.tamper(files.getLast(), new byte[20]);

        log = fixture.open(new LogState(0, 0, false));

        assertThat(log.abortedTransactions(0, 20)).hasSize(10);
    }

    @Test
    void aReadNamesOnlyTheAbortedTransactionsNearIt() {
        log.close();
        log = fixture.with("segment.bytes", 1_000_000).open();
        for (var i = 0; i < 2_000; i++) {
            append(Batches.transactional(1, i, "a"));
            append(Batches.marker(1, ABORT));
        }

        assertThat(log.abortedTransactions(0, 4_000)).hasSize(2_000);
        assertThat(log.abortedTransactionsIn(2_000, 1_500, 4_000))
                .containsAll(log.abortedTransactions(2_000, 2_020))
                .hasSizeLessThan(50);
    }

    @Test
    void manyEndsBehindTheHighWatermarkSettleNeverEarlyAndNotMuchLater() {
        for (var i = 0; i < 1_000; i++) {
            append(Batches.transactional(1, i, "a"));
            append(Batches.marker(1, COMMIT));
        }

        for (var marker = 1L; marker < 2_000; marker += 2) {
            assertThat(log.lastStableOffset(marker)).isBetween(marker - 256, marker - 1);
        }
        assertThat(log.lastStableOffset(2_000)).isEqualTo(2_000);
    }

    @Test
    void aMarkerAmongDeletedRecordsStillEndsItsTransactionAfterACrash() {
        append(Batches.transactional(1, 0, "a"));
        log.close();
        log = fixture.open(new LogState(0, 1, true));
        append(Batches.marker(1, COMMIT));
        append(Batches.of(1_000, "plain"));
        LogFixture.flush(log);
        fixture.disk.crash(new SplittableRandom(1));

        log = fixture.open(new LogState(2, 3, false));

        assertThat(log.lastStableOffset(3)).isEqualTo(3);
    }

    @Test
    void theLastStableOffsetIsNeverBeforeTheStartOfTheLog() {
        append(Batches.transactional(1, 0, "a"));
        append(Batches.transactional(1, 1, "b"));

        log.deleteRecords(1);

        assertThat(log.lastStableOffset(2)).isEqualTo(1);
    }

    @Test
    void openTransactionsHoldTheLastStableOffset() {
        append(Batches.transactional(1, 0, "a"));
        append(Batches.of(1_000, "plain"));

        assertThat(log.lastStableOffset(2)).isZero();
    }

    @Test
    void anEndBehindTheHighWatermarkHoldsTheLastStableOffset() {
        append(Batches.of(1_000, "plain"));
        append(Batches.transactional(1, 0, "a"));
        append(Batches.marker(1, COMMIT));

        assertThat(log.lastStableOffset(2)).isEqualTo(1);
        assertThat(log.lastStableOffset(3)).isEqualTo(3);
    }

    @Test
    void abortedTransactionsAreFoundByTheOffsetsTheyReachInto() {
        appendThreeTransactions();

        var aborted = new AbortedTransaction(1, 0, 4, 5);
        assertThat(log.abortedTransactions(0, 1)).containsExactly(aborted);
        assertThat(log.abortedTransactions(4, 7)).containsExactly(aborted);
        assertThat(log.abortedTransactions(5, 7)).isEmpty();
        assertThat(log.lastStableOffset(7)).isEqualTo(5);
    }

    @Test
    void anIndexEntryTellsWhatWasStillOpen() {
        append(Batches.transactional(1, 0, "a"));
        append(Batches.transactional(2, 0, "b"));
        append(Batches.marker(2, ABORT));
        append(Batches.marker(1, ABORT));

        assertThat(log.abortedTransactions(0, 4))
                .containsExactly(new AbortedTransaction(1, 0, 3, 4), new AbortedTransaction(2, 1, 2, 0));
    }

    @Test
    void aMarkerWithoutRecordsBeforeItIsNoTransaction() {
        append(Batches.marker(1, ABORT));

        assertThat(log.abortedTransactions(0, 1)).isEmpty();
        assertThat(log.lastStableOffset(0)).isZero();
        assertThat(fixture.disk.exists(fixture.file(0, SegmentNames.TXN_INDEX))).isFalse();
    }

    @Test
    void everythingIsKnownAgainAfterACleanStop() {
        appendThreeTransactions();
        log.close();

        log = fixture.open(new LogState(0, 7, true));

        assertThat(log.abortedTransactions(0, 7)).containsExactly(new AbortedTransaction(1, 0, 4, 5));
        assertThat(log.lastStableOffset(7)).isEqualTo(5);
        append(Batches.marker(3, ABORT));
        assertThat(log.abortedTransactions(5, 8)).containsExactly(new AbortedTransaction(3, 5, 7, 8));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4, 5, 7})
    void everythingIsKnownAgainAfterACrash(int recoveryPoint) {
        appendThreeTransactions();
        LogFixture.flush(log);
        fixture.disk.crash(new SplittableRandom(recoveryPoint));

        log = fixture.open(new LogState(0, recoveryPoint, false));

        assertThat(log.abortedTransactions(0, 7)).containsExactly(new AbortedTransaction(1, 0, 4, 5));
        assertThat(log.lastStableOffset(7)).isEqualTo(5);
    }

    @Test
    void aTornIndexIsBuiltAnew() {
        appendThreeTransactions();
        log.close();
        var file = fixture.disk.list(LogFixture.DIRECTORY).stream()
                .filter(entry -> entry.name().endsWith(SegmentNames.TXN_INDEX))
                .map(entry -> LogFixture.DIRECTORY.resolve(entry.name()))
                .findFirst()
                .orElseThrow();
        fixture.disk.tamper(file, Arrays.copyOf(fixture.disk.readAll(file), 20));

        log = fixture.open(new LogState(0, 7, true));

        assertThat(log.abortedTransactions(0, 7)).containsExactly(new AbortedTransaction(1, 0, 4, 5));
        assertThat(fixture.disk.readAll(file)).hasSize(34);
    }

    @Test
    void truncationOpensATransactionAgain() {
        appendThreeTransactions();

        log.truncateTo(4, fixture.nowMs);

        assertThat(log.abortedTransactions(0, 4)).isEmpty();
        assertThat(log.lastStableOffset(4)).isZero();
        append(Batches.marker(1, ABORT));
        assertThat(log.abortedTransactions(0, 5)).containsExactly(new AbortedTransaction(1, 0, 4, 5));
    }

    @Test
    void whatAFullDiskRefusedIsWrittenLater() {
        append(Batches.transactional(1, 0, "a"));
        LogFixture.flush(log);
        fixture.disk.setFreeBytes(90);
        append(Batches.marker(1, ABORT));

        var flush = log.prepareFlush().orElseThrow();
        assertThat(flush.nextOffset()).isEqualTo(1);
        flush.run();
        log.flushed(flush);
        fixture.disk.setFreeBytes(10_000);
        LogFixture.flush(log);

        assertThat(log.recoveryPoint()).isEqualTo(2);
        assertThat(fixture.disk.readAll(fixture.file(0, SegmentNames.TXN_INDEX)))
                .hasSize(34);
    }

    @Test
    void aLogWhoseAbortsFoundNoRoomDoesNotCloseCleanly() {
        append(Batches.transactional(1, 0, "a"));
        log.close();
        log = fixture.open();
        LogFixture.flush(log);
        fixture.disk.setFreeBytes(90);
        append(Batches.marker(1, ABORT));

        assertThatThrownBy(log::close).isInstanceOf(DiskFullException.class);
    }

    @Test
    void theIndexGoesWithItsSegment() {
        appendThreeTransactions();
        fixture.with("retention.bytes", 0);
        log.reconfigure(LogConfig.of(fixture.settings));

        log.deleteOldSegments(fixture.nowMs, 7).run();

        assertThat(log.segmentCount()).isEqualTo(1);
        assertThat(fixture.disk.list(LogFixture.DIRECTORY))
                .noneMatch(entry -> entry.name().contains(".deleted"));
        assertThat(log.abortedTransactions(0, 7)).isEmpty();
    }
}
