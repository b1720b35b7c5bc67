package io.highwater.broker.core.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests cases that the cluster simulation does not cover: unclean elections, changed settings and limits.
class TierRolesTest {
    private static final int EPOCH = 2;

    private final Log log = new Log();
    private final TierLeader leader = new TierLeader(EPOCH);

    /// A log with segments of ten one-byte records. Offsets before `epochStart` belong to the previous epoch.
    private static final class Log implements TieredLog {
        Policy policy = new Policy(true, true, -1, -1);
        long start;
        long localStart;
        long epochStart = Long.MAX_VALUE;
        long end = 35;
        long coldRevision = Long.MAX_VALUE;
        long differsFrom = Long.MAX_VALUE;
        boolean hasAuxState = true;
        boolean keepsLocal = true;

        @Override
        public Policy policy() {
            return policy;
        }

        @Override
        public long startOffset() {
            return start;
        }

        @Override
        public long localStartOffset() {
            return Math.max(start, localStart);
        }

        @Override
        public long highWatermark() {
            return end;
        }

        @Override
        public long nextOffset() {
            return end;
        }

        @Override
        public int epochOf(long offset) {
            return offset < epochStart ? EPOCH - 1 : EPOCH;
        }

        @Override
        public long coldRevision() {
            return coldRevision;
        }

        @Override
        public boolean hasAuxState() {
            return hasAuxState;
        }

        @Override
        public boolean canUpload(long offset) {
            return offset < end / 10 * 10;
        }

        @Override
        public long bytesFrom(long offset) {
            return end - offset;
        }

        @Override
        public long retainedFrom(long limit, long nowMs) {
            return keepsLocal ? localStart : limit / 10 * 10;
        }
    }

    private static List<RemoteLogSegmentMetadata> segments(long from, long to) {
        return LongStream.iterate(from, base -> base < to, base -> base + 10)
                .mapToObj(base -> new RemoteLogSegmentMetadata(base, base + 10, 1, EPOCH - 1, 10, base, base))
                .toList();
    }

    private static Manifest manifest(int epoch, long from, long to) {
        return new Manifest(5, epoch, from, 0, segments(from, to), List.of());
    }

    private TierStep next() {
        return next(leader);
    }

    /// Returns the role's next step, after completing any comparison steps.
    private TierStep next(TierRole role) {
        TierStep step = role.next(log, 100);
        if (step instanceof TierStep.Compare compare) {
            role.compared(compare, compare.offset() < Math.min(log.differsFrom, log.epochStart));
            return next(role);
        }
        return step;
    }

    private Manifest publish() {
        Manifest manifest = ((TierStep.Publish) next()).manifest();
        leader.published(manifest);
        return manifest;
    }

    private Manifest claim(long from, long to) {
        leader.loaded(manifest(EPOCH - 1, from, to));
        return publish();
    }

    @Test
    void nothingIsDroppedOnTheStrengthOfAWriteWithoutAnAnswer() {
        log.keepsLocal = false;
        log.end = 15;
        claim(0, 0);
        assertThat(next()).isEqualTo(new TierStep.Upload(0, 100));
        leader.uploaded(segments(0, 10).getFirst());

        assertThat(next()).isInstanceOf(TierStep.Publish.class);
        assertThat(next()).isEqualTo(new TierStep.Load());
    }

    @Test
    void aFailedWriteIsRepeatedWithItsUploads() {
        Manifest claimed = claim(0, 20);
        Manifest failed = failToPublishAnUpload();

        for (int attempt = 0; attempt < 2; attempt++) {
            leader.loaded(claimed);
            assertThat(next()).isEqualTo(new TierStep.Republish(failed, segments(20, 30)));
            assertThat(next()).isEqualTo(new TierStep.Load());
        }
    }

    @Test
    void aFailedWriteThatTookEffectIsNotRepeated() {
        claim(0, 20);
        leader.loaded(failToPublishAnUpload());
        assertThat(publish().segments()).isEqualTo(segments(0, 30));
    }

    @Test
    void uploadsThatTheStoreHasLostAreMadeAgain() {
        Manifest claimed = claim(0, 20);
        failToPublishAnUpload();
        leader.uploadsLost();

        leader.loaded(claimed);
        Manifest again = publish();
        assertThat(next()).isEqualTo(new TierStep.Upload(20, again.revision()));
    }

    private Manifest failToPublishAnUpload() {
        leader.uploaded(segments(20, 30).getFirst());
        Manifest failed = ((TierStep.Publish) next()).manifest();
        assertThat(next()).isEqualTo(new TierStep.Load());
        return failed;
    }

    @Test
    void aDeposedLeaderWritesNothing() {
        claim(0, 10);
        leader.loaded(manifest(EPOCH + 1, 0, 10));
        assertThat(next()).isInstanceOf(TierStep.Blocked.class);
    }

    @Test
    void afterAnUncleanElectionOtherRecordsAreKeptButNotServed() {
        log.epochStart = 15;
        Manifest claimed = claim(0, 50);

        assertThat(claimed.segments()).isEqualTo(segments(0, 10));
        assertThat(claimed.abandoned()).isEqualTo(segments(10, 50));
    }

    @ParameterizedTest
    @CsvSource({"0, 35, 0", "0, 30, 0", "30, 30, 0", "0, 0, 0", "10, 10, 20"})
    void aLogThatIsOnlyBehindGoesOnAfterTheStore(long localStart, long end, long storeStart) {
        log.localStart = localStart;
        log.end = end;
        Manifest found = manifest(EPOCH - 1, storeStart, 50);
        leader.loaded(found);
        assertThat(next()).isEqualTo(new TierStep.Skip(found));
    }

    @Test
    void recordsThatCannotBeComparedStayOnTheDisk() {
        assertThat(claim(40, 50).abandoned()).isEqualTo(segments(40, 50));
    }

    @ParameterizedTest
    @CsvSource({"2, 50", "7, 50", "7, 10"})
    void aRestoredLeaderFirstGetsAnUnusedEpoch(int storeEpoch, long storeEnd) {
        leader.loaded(manifest(storeEpoch, 0, storeEnd));
        assertThat(next()).isEqualTo(new TierStep.RaiseEpoch(storeEpoch));
    }

    @Test
    void otherRecordsOfTheSameEpochAreAbandoned() {
        log.differsFrom = 15;
        assertThat(claim(0, 30).abandoned()).isEqualTo(segments(10, 30));
    }

    @Test
    void whatWasUploadedAfterRecordsLeftTheDiskIsNotThem() {
        log.localStart = 20;
        log.end = 20;
        log.coldRevision = 1;
        leader.loaded(manifest(EPOCH - 1, 0, 30));
        assertThat(((TierStep.Blocked) next()).reason()).contains("another history");
    }

    @Test
    void aRestoredSettingDoesNotDiscardLaterRecords() {
        log.policy = new TieredLog.Policy(false, true, -1, -1);
        leader.loaded(manifest(EPOCH - 1, 0, 50));
        assertThat(((TierStep.Blocked) next()).reason()).contains("remote.storage.enable=true");
    }

    @Test
    void aDeletionWithoutItsCheckpointIsNoGap() {
        log.localStart = 20;
        log.hasAuxState = false;
        leader.loaded(manifest(EPOCH - 1, 0, 10));
        assertThat(next()).isEqualTo(new TierStep.MoveStart(20));
    }

    @Test
    void aMissingPrehistoryDeletesNothingThatTheStoreHasInItsPlace() {
        log.localStart = 20;
        log.hasAuxState = false;
        log.epochStart = 15;
        leader.loaded(manifest(EPOCH - 1, 0, 20));
        assertThat(next()).isInstanceOf(TierStep.Blocked.class);
    }

    @Test
    void theStartOfAnotherHistoryDeletesNoNewRecords() {
        log.epochStart = 15;
        leader.loaded(manifest(EPOCH - 1, 30, 50));
        assertThat(publish().startOffset()).isZero();
    }

    @Test
    void aDeletionInThisLogSparesAnotherHistory() {
        log.epochStart = 5;
        log.start = 20;
        assertThat(claim(0, 30).abandoned()).isEqualTo(segments(0, 30));
    }

    @Test
    void aGapStopsTheLeaderUnlessTieringWasSwitchedOff() {
        log.localStart = 20;
        leader.loaded(manifest(EPOCH - 1, 0, 10));
        assertThat(next()).isInstanceOf(TierStep.Blocked.class);

        leader.loaded(new Manifest(5, EPOCH - 1, 0, 20, List.of(), List.of()));
        assertThat(next()).isEqualTo(new TierStep.MoveStart(20));
    }

    @ParameterizedTest
    @CsvSource({"-1, 15, 20", "-1, 16, 10", "89, -1, 20", "90, -1, 10"})
    void retentionMovesTheStartThenPublishesThenDeletes(long ms, long bytes, long start) {
        claim(0, 30);
        leader.swept(new SweepResult(List.of(), true, false));
        log.policy = new TieredLog.Policy(true, true, ms, bytes);

        assertThat(next()).isEqualTo(new TierStep.MoveStart(start));
        log.start = start;
        Manifest shorter = publish();
        assertThat(shorter.segments()).isEqualTo(segments(start, 30));
        assertThat(next()).isEqualTo(new TierStep.Sweep(shorter));
    }

    @Test
    void withoutCopiesTheDiskExpiresByItself() {
        log.policy = new TieredLog.Policy(true, false, 1, -1);
        log.keepsLocal = false;
        claim(0, 0);
        assertThat(next()).isEqualTo(new TierStep.MoveStart(30));
    }

    @Test
    void failingUploadsAndSweepsTakeTurns() {
        var sweep = new TierStep.Sweep(claim(0, 10));
        var upload = new TierStep.Upload(10, 100);
        assertThat(List.of(next(), next(), next())).containsExactly(upload, sweep, upload);
    }

    @Test
    void aFullManifestTakesNoMore() {
        log.end = 10L * TierLeader.MAX_SEGMENTS + 10;
        claim(0, log.end - 10);
        leader.swept(new SweepResult(List.of(), true, false));
        assertThat(next()).isInstanceOf(TierStep.Blocked.class);
    }

    @Test
    void aFollowerTrustsOnlyItsOwnLeadersManifest() {
        var follower = new TierFollower(EPOCH);
        log.keepsLocal = false;
        follower.loaded(Manifest.NONE);
        assertThat(follower.next(log, 0)).isInstanceOf(TierStep.Blocked.class);

        follower.loaded(manifest(EPOCH - 1, 0, 20));
        assertThat(follower.next(log, 0)).isEqualTo(new TierStep.Rest());

        follower.loaded(manifest(EPOCH, 0, 20));
        assertThat(next(follower)).isEqualTo(new TierStep.DropLocal(20));

        log.differsFrom = 15;
        follower.loaded(manifest(EPOCH, 0, 20));
        assertThat(next(follower)).isInstanceOf(TierStep.Blocked.class);
    }
}
