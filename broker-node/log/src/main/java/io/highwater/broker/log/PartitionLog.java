package io.highwater.broker.log;

import io.highwater.broker.log.LogConfig.FlushMode;
import io.highwater.broker.log.cleanup.Retention;
import io.highwater.broker.log.epoch.EpochEnd;
import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.recovery.ClosedLog;
import io.highwater.broker.log.recovery.LogRecovery;
import io.highwater.broker.log.recovery.RecoveredLog;
import io.highwater.broker.log.recovery.RecoveryListener;
import io.highwater.broker.log.recovery.RecoverySettings;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.netty.buffer.ByteBuf;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The log of one partition.
///
/// ```
/// logStartOffset     localStartOffset       recoveryPoint (durable)        nextOffset
///       |-- object store --|--- sealed segments ---|--------- active segment -----|
/// ```
///
/// After the first disk failure, every method that writes rethrows that failure, and nothing more is acknowledged. A
/// full disk does not count as a failure: the append is rejected and may be retried.
///
/// Sections: opening, append, read, flush, log start, log end, closing, accessors. See [#cleaner] for compaction and
/// repair, [#scrubber] for corruption checks, and [#tiering] for tiered storage.
///
/// Thread-safety: none; owned by one shard. Other threads may use a [FlushTask], a [DeletionTask] and fetched records.
public final class PartitionLog implements AutoCloseable {
    private final TopicPartition partition;
    private final LocalLog log;
    private final Durability durability;
    private final FailStop failStop;
    private final LogReader reader;
    private final LogWriter writer;
    private final LogCleaner cleaner;
    private final LogScrubber scrubber;

    private PartitionLog(
            Disk disk,
            Path directory,
            TopicPartition partition,
            LogConfig config,
            RecoveredLog recovered,
            boolean directoryChanged) {
        this.partition = partition;
        this.durability = new Durability(disk, directory, recovered, directoryChanged);
        this.log = new LocalLog(disk, directory, config, recovered, durability);
        this.failStop = new FailStop(directory);
        this.reader = new LogReader(log);
        this.writer = new LogWriter(partition, log, recovered.snapshots(), recovered.producers());
        this.cleaner = new LogCleaner(log, reader, writer, failStop);
        this.scrubber = new LogScrubber(log);
    }

    // ---- opening ----

    /// Opens the log in `directory`, creating the directory if necessary. Blocking; do not call on a shard.
    ///
    /// @param state the log's state according to the log directory's checkpoints
    /// @param listener the listener for recovery's findings
    public static PartitionLog open(
            Disk disk,
            Path directory,
            TopicPartition partition,
            LogConfig config,
            LogState state,
            long nowMs,
            RecoveryListener listener) {
        if (state.closed().isKnown()) {
            var asItWas = state.closed().open(disk, directory, config.segmentIndexBytes(), listener);
            if (asItWas.isPresent()) {
                return new PartitionLog(disk, directory, partition, config, asItWas.get(), false);
            }
        }
        disk.createDirectories(directory);
        var settings = new RecoverySettings(
                state.logStartOffset(),
                state.recoveryPoint(),
                state.cleanShutdown(),
                !config.compacts(),
                config.indexIntervalBytes(),
                config.segmentIndexBytes(),
                nowMs);
        var recovered = new LogRecovery(disk, directory, settings, listener)
                .recover(config.tiering().enabled());
        return new PartitionLog(disk, directory, partition, config, recovered, !state.cleanShutdown());
    }

    // ---- append ----

    /// Appends batches to the end of the log.
    ///
    /// The readable bytes of `batches` must be complete batches of format 2, and exactly one if from a client.
    /// Except for replication, the offsets and leader epoch are written into the buffer. The buffer's indexes are
    /// unchanged, and it is not retained. A direct buffer is written without a copy.
    ///
    /// @param leaderEpoch the epoch of the appending leader; ignored for replication
    /// @throws DirectoryFaultException if the disk fails or has failed earlier
    public AppendResult append(ByteBuf batches, int leaderEpoch, AppendOrigin origin, long nowMs) {
        failStop.requireNoFault();
        try {
            return writer.append(batches, leaderEpoch, origin, nowMs);
        } catch (DirectoryFaultException e) {
            failStop.fail(e);
            throw e;
        }
    }

    // ---- read ----

    /// Reads records, starting with the batch that contains `fetchOffset`.
    ///
    /// @param maxBytes the maximum size of the result; the last batch may be partial
    /// @param minOneBatch whether to return the whole first batch even if it exceeds `maxBytes`
    /// @param upperBoundOffset the exclusive upper bound: the high watermark or the last stable offset
    public FetchResult read(long fetchOffset, int maxBytes, boolean minOneBatch, long upperBoundOffset) {
        return reader.read(fetchOffset, maxBytes, minOneBatch, upperBoundOffset);
    }

    /// Returns the last stable offset, where `read_committed` consumers stop: the high watermark or, if lower, the
    /// first offset of a transaction that is open or whose marker the high watermark has not passed.
    public long lastStableOffset(long highWatermark) {
        return Math.min(highWatermark, Math.max(logStartOffset(), producers().firstUnstableOffset(highWatermark)));
    }

    /// Returns the aborted transactions that overlap an offset range, sorted by first offset.
    public List<AbortedTransaction> abortedTransactions(long from, long upper) {
        return reader.abortedTransactions(from, upper);
    }

    /// Returns the aborted transactions that overlap the result of a [#read], and possibly a few later ones.
    ///
    /// @param bytes the size of that result
    public List<AbortedTransaction> abortedTransactionsIn(long fetchOffset, int bytes, long upperBoundOffset) {
        return reader.abortedTransactionsIn(fetchOffset, bytes, upperBoundOffset);
    }

    /// Finds the first record with a timestamp at or after `timestamp`.
    public Optional<OffsetAndTimestamp> offsetForTimestamp(long timestamp) {
        return reader.offsetForTimestamp(timestamp);
    }

    /// Finds the first record with the log's largest timestamp.
    public Optional<OffsetAndTimestamp> offsetOfMaxTimestamp() {
        return reader.offsetOfMaxTimestamp();
    }

    // ---- flush ----

    /// Returns the task that makes all appended records durable, or empty if they already are. Only one flush may
    /// run at a time: prepare the next after [#flushed], and it covers everything appended in the meantime.
    public Optional<FlushTask> prepareFlush() {
        return prepareFlush(nextOffset(), log.segments().count());
    }

    /// Like [#prepareFlush], but only for sealed segments. A log in page cache mode flushes these after a roll.
    public Optional<FlushTask> prepareFlushOfSealed() {
        return prepareFlush(log.segments().active().baseOffset(), log.segments().count() - 1);
    }

    private Optional<FlushTask> prepareFlush(long toOffset, int segmentEnd) {
        failStop.requireNoFault();
        return durability.prepare(toOffset, segmentEnd);
    }

    /// Records a completed flush. Advances [#recoveryPoint], unless the log was truncated in the meantime.
    public void flushed(FlushTask task) {
        durability.flushed(task);
    }

    /// Records that a flush failed on a full disk. The next flush repeats all of its work.
    public void notFlushed(FlushTask task) {
        durability.notFlushed(task);
    }

    /// Marks the log as failed, after which it rejects appends. Call for a disk failure, or for any failure of one
    /// of the log's tasks on another thread.
    public void fail(Throwable cause) {
        failStop.fail(cause);
    }

    public boolean hasFailed() {
        return failStop.hasFailed();
    }

    // ---- log start ----

    /// Removes the oldest segments that exceed the retention time or size, or end before the log start offset. Only
    /// the last applies to a tiered log. On a full disk, segments remain until a producer snapshot can be written.
    ///
    /// @param highWatermark segments that extend beyond this offset are kept
    /// @return the task that deletes the files; the log start offset has already advanced
    public DeletionTask deleteOldSegments(long nowMs, long highWatermark) {
        return failStop.guard(() -> {
            var expires = config().deletes() && !config().tiering().enabled();
            var retention = new Retention(
                    expires ? config().retentionMs() : LogConfig.UNLIMITED,
                    expires ? config().retentionBytes() : LogConfig.UNLIMITED,
                    logStartOffset(),
                    highWatermark);
            var count = retention.expired(log.segments(), nextOffset(), nowMs);
            var isAll = count == log.segments().count();
            return dropOldest(isAll && !hasRolled(nowMs) ? count - 1 : count);
        });
    }

    private DeletionTask dropOldest(int count) {
        if (count == 0) {
            return log.dropOldest(0);
        }
        var keptFrom = writer.snapshotBefore(log.segments().get(count).baseOffset());
        return log.dropOldest(log.segments().floor(keptFrom));
    }

    /// Rolls the active segment if [#deleteRecords] has hidden all its records, so [#deleteOldSegments] can remove
    /// it.
    public void rollIfDeleted(long nowMs) {
        if (logStartOffset() == nextOffset() && log.segments().active().size() > 0) {
            failStop.guard(() -> hasRolled(nowMs));
        }
    }

    /// Rolls a new segment, or returns false on a full disk. Deleting the older segments then frees space.
    private boolean hasRolled(long nowMs) {
        try {
            writer.roll(nowMs);
            return true;
        } catch (DiskFullException _) {
            return false;
        }
    }

    /// Advances the log start offset to `offset`. The next [#deleteOldSegments] removes the segments before it.
    ///
    /// @return [ErrorCode#OFFSET_OUT_OF_RANGE] if `offset` is negative or beyond the log end offset
    public ErrorCode deleteRecords(long offset) {
        if (offset > nextOffset() || offset < 0) {
            return ErrorCode.OFFSET_OUT_OF_RANGE;
        }
        log.startAt(offset);
        return ErrorCode.NONE;
    }

    /// Removes the state of idempotent producers that have been inactive for `expirationMs`.
    public int expireProducers(long nowMs, long expirationMs) {
        return producers().expire(nowMs, expirationMs);
    }

    // ---- log end ----

    /// Removes all records from `offset` on, including the whole batch that contains it.
    ///
    /// @return the task that deletes the removed files
    public DeletionTask truncateTo(long offset, long nowMs) {
        if (offset < localStartOffset()) {
            // The log start offset must not rise: as leader, this replica would delete the remote records before it.
            return truncateFully(Math.min(offset, logStartOffset()), nowMs);
        }
        return failStop.guard(() -> {
            if (offset >= nextOffset()) {
                return log.forgetEpochsFrom(offset);
            }
            var deletion = log.truncateTo(offset);
            writer.truncated();
            return deletion;
        });
    }

    /// Removes all records and restarts the log at `newStartOffset`.
    ///
    /// @return the task that deletes the removed files
    public DeletionTask truncateFully(long newStartOffset, long nowMs) {
        return failStop.guard(() -> {
            var deletion = log.restartAt(newStartOffset, nowMs);
            writer.restarted(new ProducerStateManager());
            return deletion;
        });
    }

    // ---- closing ----

    /// Flushes and closes all files, so that the next start needs no recovery. A failed log's files are only
    /// closed. Blocking; call on another thread after the shard has stopped using the log.
    ///
    /// @throws DirectoryFaultException if the flush fails; the log directory's shutdown is then unclean
    @Override
    public void close() {
        try {
            if (!hasFailed()) {
                makeDurable();
            }
        } catch (DirectoryFaultException e) {
            fail(e);
            throw e;
        } finally {
            abandon();
        }
    }

    private void makeDurable() {
        var active = log.segments().active();
        durability.epochsAreDue();
        active.seal();
        if (nextOffset() > logStartOffset()) {
            writer.takeSnapshot();
        }
        var flush = prepareFlush();
        if (flush.isPresent()) {
            active.indexPaths().forEach(log.disk()::force);
            flush.get().run();
            flushed(flush.get());
        }
        if (recoveryPoint() < nextOffset()) {
            // After a clean shutdown, the incomplete transaction index would be trusted and aborted records served.
            throw new DiskFullException("index the aborted transactions of", directory(), "no space left");
        }
    }

    /// Returns the log's state for the next start. Valid after [#close].
    public ClosedLog closed() {
        return ClosedLog.of(
                log.disk(),
                directory(),
                new RecoveredLog(
                        log.segments(),
                        logStartOffset(),
                        nextOffset(),
                        recoveryPoint(),
                        producers(),
                        writer.snapshots(),
                        epochs(),
                        durability.epochsVersionOnDisk()));
    }

    /// Closes all files without flushing, for a partition that is being deleted.
    public void abandon() {
        for (var i = 0; i < log.segments().count(); i++) {
            log.segments().get(i).close();
        }
    }

    // ---- accessors ----

    public LogCleaner cleaner() {
        return cleaner;
    }

    public LogTiering tiering() {
        return new LogTiering(log, reader, writer, failStop);
    }

    public LogScrubber scrubber() {
        return scrubber;
    }

    public TopicPartition partition() {
        return partition;
    }

    public Path directory() {
        return log.directory();
    }

    public LogConfig config() {
        return log.config();
    }

    public void reconfigure(LogConfig newConfig) {
        log.reconfigure(newConfig);
    }

    /// Returns the first offset that clients may fetch.
    public long logStartOffset() {
        return log.startOffset();
    }

    /// Returns the first offset that [#read] accepts. Only in a tiered log can it exceed the log start offset.
    public long localStartOffset() {
        return log.localStartOffset();
    }

    /// Returns the log end offset, which the next record receives.
    public long nextOffset() {
        return log.nextOffset();
    }

    /// Returns the offset before which all records are fsynced.
    public long recoveryPoint() {
        return durability.recoveryPoint();
    }

    /// Returns the offset before which all records count as durable under the log's flush mode.
    public long durableOffset() {
        return config().flushMode() == FlushMode.PAGE_CACHE ? nextOffset() : recoveryPoint();
    }

    /// Returns the leader epoch cache, which appends keep up to date.
    public LeaderEpochCache epochs() {
        return log.epochs();
    }

    /// Returns the end offset of the leader epoch in this log.
    public EpochEnd endOffsetFor(int epoch) {
        return epochs().endOffsetFor(epoch, nextOffset());
    }

    public ProducerStateManager producers() {
        return writer.producers();
    }

    public int segmentCount() {
        return log.segments().count();
    }

    /// Returns the total size of all segments, in bytes.
    public long size() {
        return log.segments().size();
    }

    @Override
    public String toString() {
        return "PartitionLog[%s, offsets %s to %s]".formatted(partition, logStartOffset(), nextOffset());
    }
}
