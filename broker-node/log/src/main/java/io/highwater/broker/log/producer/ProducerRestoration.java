package io.highwater.broker.log.producer;

import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.segment.LogSegments;
import java.util.Optional;

/// Restores a log's producer state from the latest snapshot, the batches after it, and the batches before it that a
/// client may still retry.
///
/// A snapshot has Kafka's format and holds only the last batch of each producer, but a client that got no response may
/// retry any of its last five. The log before the snapshot is therefore scanned too. The scanned range grows until it
/// holds five batches of each producer that occurs in it, or [#FARTHEST] bytes.
public record ProducerRestoration(ProducerSnapshots snapshots, LogSegments segments) {
    /// The initial scan distance in bytes. Enough for most logs: five batches of 16 KiB, interleaved with batches
    /// of other producers.
    private static final int NEAREST = 256 * 1024;
    /// The maximum scan distance in bytes, which bounds the startup time: three producers with five 1 MiB batches.
    private static final int FARTHEST = 16 * 1024 * 1024;

    private static final int GROWTH = 8;

    /// The restored producer state.
    ///
    /// @param fromOffset the offset of the snapshot, or the start of the scan if there was none
    public record Restored(long fromOffset, ProducerStateManager producers) {}

    /// Restores the producer state as of offset `end`.
    public Restored upTo(long end, long logStartOffset) {
        return upTo(end, logStartOffset, end, ProducerReplay.Listener.NONE);
    }

    /// Like [#upTo(long, long)], but reports to the listener every transaction that completed after `heardOf`.
    public Restored upTo(long end, long logStartOffset, long heardOf, ProducerReplay.Listener listener) {
        snapshots.deleteAfter(end);
        var snapshot = snapshots.newestUpTo(Math.min(end, heardOf));
        var auxState = snapshots.auxState(segments.first().baseOffset());
        var producers = snapshot.producers();
        if (auxState.isPresent() && snapshot.offset() < auxState.get().offset()) {
            producers = auxState.get().producers();
        } else if (snapshot.offset() < segments.first().baseOffset()) {
            // The deleted records between the snapshot and the first segment may have ended its open transactions.
            producers = new ProducerStateManager();
        } else if (producers.count() > 0) {
            recall(producers, snapshot.offset(), logStartOffset, auxState);
        }
        // An open transaction's marker may be before the log start offset. If skipped, it would stay open forever.
        var start =
                producers.oldestInTransaction().isPresent() ? segments.first().baseOffset() : logStartOffset;
        var from = Math.max(snapshot.offset(), start);
        if (from < end) {
            new ProducerReplay(producers).replay(segments, from, end, listener);
        }
        return new Restored(from, producers);
    }

    private void recall(
            ProducerStateManager producers, long end, long logStartOffset, Optional<RemoteLogAuxState> auxState) {
        for (var distance = NEAREST; distance <= FARTHEST; distance *= GROWTH) {
            var from = Math.max(logStartOffset, offsetBefore(end, distance));
            var seen = auxState.filter(earlier -> earlier.offset() == from)
                    .map(RemoteLogAuxState::producers)
                    .orElseGet(ProducerStateManager::new);
            try {
                new ProducerReplay(seen).replay(segments, from, end, ProducerReplay.Listener.NONE);
            } catch (CorruptBatchException _) {
                // The snapshot does not depend on these batches. A consumer that reads them gets an error.
                return;
            }
            if (from == logStartOffset || seen.areFullyKnown() || distance == FARTHEST) {
                producers.recall(seen);
                return;
            }
        }
    }

    /// Returns an offset about `distance` bytes before `offset`.
    private long offsetBefore(long offset, int distance) {
        var slot = segments.floor(offset - 1);
        var segment = segments.get(slot);
        var isWhole = slot + 1 < segments.count() && segments.get(slot + 1).baseOffset() <= offset;
        var position = isWhole
                ? segment.size()
                : segment.find(offset).map(found -> found.position()).orElse(segment.size());
        var rest = (long) distance;
        while (rest > position && slot > 0) {
            rest -= position;
            slot--;
            position = segments.get(slot).size();
        }
        return rest > position
                ? segments.first().baseOffset()
                : segments.get(slot).offsetBefore((int) (position - rest));
    }
}
