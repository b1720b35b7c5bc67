package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.server.runtime.quorum.MetadataLoader.Folded;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The metadata log as opened at startup, with its replayed content.
///
/// Records that a crash cuts off were never acknowledged. If more is missing, the disk has lost acknowledged records,
/// and the quorum may treat records as committed that only this node and a dead one had. A voter then starts over with
/// an empty log and without a vote.
///
/// @param flushedEnd the offset up to which the log is known to have been flushed
/// @param needsSnapshot whether Apache Kafka needs a snapshot of the whole log to read the directory
public record OpenedMetadata(
        PartitionLog log, Snapshots snapshots, FlushedEnd flushedEnd, Folded folded, boolean needsSnapshot) {
    private static final Logger LOG = LoggerFactory.getLogger(OpenedMetadata.class);

    /// Opens and replays the metadata log. Blocking.
    ///
    /// @throws DamagedMetadataException if records are missing, and no other voter is known to have them
    /// @throws UnsupportedMetadataException if the cluster uses features that this release does not support
    public static OpenedMetadata open(LogManager storage, long nowMs) {
        Optional<MetadataPreview> preview = storage.metadataFolder()
                .map(folder -> MetadataPreview.of(storage.directories().metadataDisk(), folder));
        preview.ifPresent(MetadataPreview::requireSupported);
        boolean needsSnapshot = preview.filter(MetadataPreview::hasMixedTimes).isPresent();
        OpenedMetadata found = read(storage, nowMs, needsSnapshot);
        if (found.isWhole()) {
            return found;
        }
        found.log.abandon();
        if (found.voters().size() <= 1) {
            // The next start must not trust the log state recorded by the last clean shutdown.
            storage.begin();
            throw new DamagedMetadataException(found.log.directory(), found.damage(), found.flushedEnd.file());
        }
        storage.setMetadataAside(found.damage());
        return read(storage, nowMs, false);
    }

    private static OpenedMetadata read(LogManager storage, long nowMs, boolean needsSnapshot) {
        PartitionLog log = storage.openMetadataLog(nowMs);
        try {
            // The scrubber never visits this log, and batch checksums do not cover offsets, epochs and indexes.
            log.scrubber().verify();
            var snapshots = new Snapshots(storage.directories().metadataDisk(), log.directory());
            Disk disk = storage.directories().metadataDisk();
            var flushedEnd = new FlushedEnd(disk, log.directory());
            if (QuorumStateStore.isForeign(disk, log.directory())) {
                // Apache Kafka may have truncated uncommitted records.
                flushedEnd.fall(log.nextOffset());
            }
            LogPosition snapshot = snapshots.newest();
            if (isBehind(log, snapshot) && flushedEnd.offset() <= snapshot.offset()) {
                // Throws if the snapshot is corrupt, in which case it must not replace the log.
                snapshots.read();
                LOG.atWarn()
                        .addKeyValue("end", log.nextOffset())
                        .addKeyValue("snapshot", snapshot)
                        .log("the metadata log is behind its snapshot, and begins anew there");
                log.truncateFully(snapshot.offset(), nowMs).run();
            }
            // The log start offset is not persisted. Lagging followers must get the snapshot after a restart too.
            log.deleteRecords(snapshot.offset());
            return new OpenedMetadata(log, snapshots, flushedEnd, MetadataLoader.all(log, snapshots), needsSnapshot);
        } catch (RuntimeException e) {
            log.abandon();
            throw e;
        }
    }

    /// Whether the log is older than the snapshot, as after a crash between storing a leader's snapshot and
    /// dropping the log.
    private static boolean isBehind(PartitionLog log, LogPosition snapshot) {
        boolean isOlder = log.epochs().count() > 0 && log.epochs().latestEpoch() < snapshot.epoch();
        if (isOlder && log.nextOffset() > snapshot.offset()) {
            // The epoch checkpoint may be corrupt, so drop records only if their own epochs confirm it.
            var beyond = MetadataLoader.soundBatches(log, snapshot.offset());
            return !beyond.isEmpty()
                    && beyond.stream().allMatch(batch -> batch.partitionLeaderEpoch() < snapshot.epoch());
        }
        return isOlder || log.nextOffset() < snapshot.offset();
    }

    private boolean isWhole() {
        return folded.nextOffset() >= Math.max(log.nextOffset(), flushedEnd.offset());
    }

    /// Returns the latest voter set in the readable records.
    private VoterSet voters() {
        return folded.voters().isEmpty()
                ? VoterSet.EMPTY
                : folded.voters().getLast().voters();
    }

    private String damage() {
        return "records from offset %s on cannot be read, although everything before offset %s was on the disk"
                .formatted(folded.nextOffset(), Math.max(log.nextOffset(), flushedEnd.offset()));
    }
}
