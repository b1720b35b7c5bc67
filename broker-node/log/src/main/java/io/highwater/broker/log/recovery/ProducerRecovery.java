package io.highwater.broker.log.recovery;

import io.highwater.broker.log.producer.CompletedTransaction;
import io.highwater.broker.log.producer.ProducerRestoration;
import io.highwater.broker.log.producer.ProducerSnapshots;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.segment.LogSegments;
import java.nio.file.Path;

/// Restores the producer state and completes the transaction indexes, whose entries for markers beyond the recovery
/// point may never have reached the disk.
final class ProducerRecovery {
    private final Path directory;
    private final ProducerSnapshots snapshots;
    private final RecoverySettings settings;
    private final RecoveryListener listener;

    ProducerRecovery(
            Path directory, ProducerSnapshots snapshots, RecoverySettings settings, RecoveryListener listener) {
        this.directory = directory;
        this.snapshots = snapshots;
        this.settings = settings;
        this.listener = listener;
    }

    /// Restores the producers from the newest snapshot, or from an earlier point if transactions must be reindexed.
    ///
    /// @param markersFound whether there are markers at or after the recovery point
    ProducerStateManager recover(LogSegments segments, long logStartOffset, long nextOffset, boolean markersFound) {
        var trusted = Math.min(trustedIndexEnd(segments), nextOffset);
        cutIndexes(segments, trusted);
        var complete = !markersFound && trusted >= Math.min(settings.recoveryPoint(), nextOffset);
        var heardOf = complete ? nextOffset : trusted;
        var restoration = new ProducerRestoration(snapshots, segments);
        var restored = restoration.upTo(nextOffset, logStartOffset, heardOf, ended -> index(segments, ended, heardOf));
        if (hasPassedOverProducers(segments.first().baseOffset(), heardOf)) {
            restored = restoration.upTo(nextOffset, logStartOffset);
        }
        if (restored.fromOffset() < nextOffset) {
            listener.on(new RecoveryEvent.ProducersRestored(
                    directory,
                    restored.fromOffset(),
                    nextOffset,
                    restored.producers().count()));
        }
        return restored.producers();
    }

    /// Whether a replay from `heardOf` missed the producers of deleted segments, which only a newer snapshot has.
    private boolean hasPassedOverProducers(long firstOffset, long heardOf) {
        var covering = snapshots.offsets().tailSet(firstOffset);
        return firstOffset > 0 && !covering.isEmpty() && covering.first() > heardOf;
    }

    /// Returns the offset before which the transaction indexes are complete. The valid part of a torn index is
    /// kept: it may be flushed, and if this recovery were interrupted, the next one would not notice its loss.
    private long trustedIndexEnd(LogSegments segments) {
        var flushed = settings.cleanShutdown() ? Long.MAX_VALUE : settings.recoveryPoint();
        for (var i = 0; i < segments.count(); i++) {
            var index = segments.get(i).transactionIndex();
            if (!index.isSane()) {
                return Math.min(flushed, index.nextOffset());
            }
        }
        return flushed;
    }

    private static void cutIndexes(LogSegments segments, long offset) {
        for (var i = segments.floor(offset); i < segments.count(); i++) {
            segments.get(i).transactionIndex().truncateTo(offset);
        }
    }

    private static void index(LogSegments segments, CompletedTransaction ended, long fromOffset) {
        if (ended.lastOffset() >= fromOffset) {
            ended.indexIn(segments.get(segments.floor(ended.lastOffset())));
        }
    }
}
