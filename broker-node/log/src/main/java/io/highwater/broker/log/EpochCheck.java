package io.highwater.broker.log;

import static io.highwater.broker.log.epoch.EpochEnd.UNDEFINED_EPOCH;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.segment.BatchScanner;
import io.highwater.broker.log.segment.DamagedRange;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Compares the leader epochs in a segment's batches, which no checksum covers, with the leader epoch cache during a
/// scrub. The comparison is skipped where either side has no epoch.
///
/// Thread-safety: none; one thread at a time.
final class EpochCheck {
    private final LeaderEpochCache known;

    /// The leader epoch of the last checked batch.
    private int last;

    /// The last batch, if its epoch contradicts the cache. The next batch's epoch shows whether it is corrupt.
    private @Nullable Suspect suspect;

    private @Nullable String contradiction;

    private record Suspect(DamagedRange range, long lastOffset, int epochBefore) {}

    EpochCheck(LeaderEpochCache known, long baseOffset) {
        this.known = known;
        var before = known.epochOf(baseOffset - 1);
        this.last = before == UNDEFINED_EPOCH ? known.epochOf(baseOffset) : before;
    }

    /// Checks the scanner's current batch, and returns the range of the preceding batch if that one is corrupt.
    Optional<DamagedRange> next(BatchScanner walk) {
        var batch = walk.batch();
        var epoch = batch.partitionLeaderEpoch();
        var damaged = settle(epoch);
        var expected = known.epochOf(batch.lastOffset());
        if (epoch != expected && epoch != UNDEFINED_EPOCH && expected != UNDEFINED_EPOCH) {
            var reason = "the batch at offset %s has the leader epoch %s, expected %s"
                    .formatted(batch.baseOffset(), epoch, expected);
            var range = new DamagedRange(walk.position(), walk.nextPosition(), batch.baseOffset(), reason);
            suspect = new Suspect(range, batch.lastOffset(), last);
        }
        last = epoch;
        return damaged;
    }

    /// Finishes a segment that ends before `nextOffset`, and returns the range of its last batch if that is
    /// corrupt.
    Optional<DamagedRange> end(long nextOffset) {
        return settle(known.epochOf(nextOffset));
    }

    private Optional<DamagedRange> settle(int epochAfter) {
        var open = suspect;
        suspect = null;
        if (open == null) {
            return Optional.empty();
        }
        if (known.isDamaged(open.lastOffset(), open.epochBefore(), last, epochAfter)) {
            return Optional.of(open.range());
        }
        if (contradiction == null) {
            contradiction = open.range().reason();
        }
        return Optional.empty();
    }

    /// Returns the first mismatch for which it is unclear whether the batch or the checkpoint is wrong.
    Optional<String> contradiction() {
        return Optional.ofNullable(contradiction);
    }
}
