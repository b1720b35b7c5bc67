package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.controller.image.ImageWriter;
import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.server.runtime.quorum.MetadataLoader.Folded;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a snapshot when the metadata log has grown enough, and at shutdown, so that the next start has little to
/// replay. Then deletes the log before the snapshot. Each node does this independently.
///
/// Thread-safety: none; owned by the controller's shard. The snapshot is written in the background.
public final class SnapshotGenerator {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotGenerator.class);

    /// The number of new records that triggers a snapshot at shutdown; fewer are replayed in milliseconds. Each
    /// broker restart adds records for all its partitions, so thousands of partitions would slow startup by seconds
    /// in months.
    private static final int WORTH_A_SNAPSHOT = 1_000;

    private final MetadataLog log;
    private final Quorum quorum;
    private final Shard shard;
    private final Background background;
    private final long bytesPerSnapshot;
    /// Log bytes that remained after the last snapshot, because they share a segment with newer records.
    private long remainingBytes;

    private boolean writing;

    public SnapshotGenerator(
            MetadataLog log, Quorum quorum, Shard shard, Background background, long bytesPerSnapshot) {
        this.log = log;
        this.quorum = quorum;
        this.shard = shard;
        this.background = background;
        this.bytesPerSnapshot = bytesPerSnapshot;
    }

    /// Writes a snapshot of the newly applied image if the log has grown enough.
    public void applied(Folded folded) {
        if (log.log().size() - remainingBytes >= bytesPerSnapshot) {
            write(folded);
        }
    }

    /// Writes a final snapshot of the last applied image, if worthwhile. Completes when the log may be closed.
    public CompletionStage<Void> stopping(Folded folded) {
        return log.needsSnapshot() || folded.nextOffset() - log.snapshot().offset() >= WORTH_A_SNAPSHOT
                ? write(folded)
                : CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> write(Folded folded) {
        // Between startup and the first commit, the applied image is still empty.
        boolean isNewer = folded.nextOffset() > log.snapshot().offset();
        if (writing || !isNewer || log.log().hasFailed()) {
            return CompletableFuture.completedFuture(null);
        }
        writing = true;
        long offset = folded.nextOffset();
        var position = new LogPosition(offset, log.log().epochs().epochOf(offset - 1));
        // Voters that are only configured are not written to the snapshot.
        VoterSet voters = log.tellsVoters() ? quorum.votersAt(offset) : VoterSet.EMPTY;
        long nowMs = shard.nowMs();
        return background
                .submit(shard, () -> {
                    log.snapshots().write(position, voters, ImageWriter.recordsOf(folded.image()), nowMs);
                    return position;
                })
                .handle((written, error) -> {
                    writing = false;
                    if (error == null) {
                        adopt(written);
                    } else {
                        LOG.atWarn()
                                .addKeyValue("error", error.getMessage())
                                .log("no snapshot of the metadata could be written; the log keeps growing");
                    }
                    return null;
                });
    }

    private void adopt(LogPosition written) {
        // A snapshot from the leader may have been installed meanwhile.
        if (written.offset() > log.snapshot().offset() && !log.log().hasFailed()) {
            Runnable cleaning = log.snapshots().adopt(written);
            log.startAt(written);
            background.run(cleaning);
        }
        remainingBytes = log.log().size();
    }
}
