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

    /// Opens the log in `directory`, which is created if it is not there. Blocking: to be run off the shard.
    ///
    /// @param state    what the checkpoints of the log directory say
    /// @param listener hears what recovery finds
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
    /// The readable bytes of `batches` are whole batches of format 2, from a client exactly one. Unless they come
    /// by replication, offsets and epoch are written into the buffer. The indexes of the buffer stay, nothing is
    /// retained. A direct buffer is written without a copy.
    ///
    /// @param leaderEpoch epoch of the appending leader; of no meaning for replication
    /// @throws DirectoryFaultException when the disk fails, now or earlier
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

    /// Reads from the batch that holds `fetchOffset` on.
    ///
    /// @param maxBytes         how much to read at most; the last batch may be cut off
    /// @param minOneBatch      whether the first batch is to be returned whole even if it is larger
    /// @param upperBoundOffset nothing from this offset on is shown: the high watermark or the last stable offset
    public FetchResult read(long fetchOffset, int maxBytes, boolean minOneBatch, long upperBoundOffset) {
        return reader.read(fetchOffset, maxBytes, minOneBatch, upperBoundOffset);
    }

    /// Returns the last stable offset, where `read_committed` consumers stop: the high watermark or, if lower, the
    /// first offset of a transaction that is open or whose marker the high watermark has not passed.
    public long lastStableOffset(long highWatermark) {
        return Math.min(highWatermark, Math.max(logStartOffset(), producers().firstUnstableOffset(highWatermark)));
    }

    /// The aborted transactions with records between two offsets, by first offset.
    public List<AbortedTransaction> abortedTransactions(long from, long upper) {
        return reader.abortedTransactions(from, upper);
    }

    /// The aborted transactions with records in what a [#read] has returned, and perhaps a few behind it.
    ///
    /// @param bytes how much it has returned
    public List<AbortedTransaction> abortedTransactionsIn(long fetchOffset, int bytes, long upperBoundOffset) {
        return reader.abortedTransactionsIn(fetchOffset, bytes, upperBoundOffset);
    }

    /// The first record whose timestamp is `timestamp` or later.
    public Optional<OffsetAndTimestamp> offsetForTimestamp(long timestamp) {
        return reader.offsetForTimestamp(timestamp);
    }

    /// The first record that has the largest timestamp of the log.
    public Optional<OffsetAndTimestamp> offsetOfMaxTimestamp() {
        return reader.offsetOfMaxTimestamp();
    }

    // ---- flush ----

    /// The task that makes everything appended so far durable; empty when it is already. There is one flush at a
    /// time: the next one is prepared after [#flushed], and covers everything appended meanwhile.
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

    /// A flush is complete. This advances [#recoveryPoint], unless the log was truncated meanwhile.
    public void flushed(FlushTask task) {
        durability.flushed(task);
    }

    /// The disk was full and the flush was not completed: the next one repeats all of it.
    public void notFlushed(FlushTask task) {
        durability.notFlushed(task);
    }

    /// The disk failed, perhaps in a task that ran elsewhere; any other failure of such a task counts as one. The log
    /// takes no appends any more.
    public void fail(Throwable cause) {
        failStop.fail(cause);
    }

    /// Whether the disk failed under this log.
    public boolean hasFailed() {
        return failStop.hasFailed();
    }

    // ---- the start ----

    /// Drops the oldest segments by age, by size, and those wholly before the log start offset. A tiered log loses
    /// only the latter. On a full disk, segments stay until a snapshot of their producers is written.
    ///
    /// @param highWatermark nothing that reaches beyond is dropped
    /// @return what is to be deleted later; the log start offset has moved already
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

    /// Closes the active segment if [#deleteRecords] has hidden all its records, so that
    /// [#deleteOldSegments] can drop it.
    public void rollIfDeleted(long nowMs) {
        if (logStartOffset() == nextOffset() && log.segments().active().size() > 0) {
            failStop.guard(() -> hasRolled(nowMs));
        }
    }

    /// False when the disk has no room for a new segment. Then the active one stays, and the others make room.
    private boolean hasRolled(long nowMs) {
        try {
            writer.roll(nowMs);
            return true;
        } catch (DiskFullException _) {
            return false;
        }
    }

    /// Hides the records before `offset` from readers at once. The next [#deleteOldSegments] drops their segments.
    ///
    /// @return [ErrorCode#OFFSET_OUT_OF_RANGE] when the log does not reach that far
    public ErrorCode deleteRecords(long offset) {
        if (offset > nextOffset() || offset < 0) {
            return ErrorCode.OFFSET_OUT_OF_RANGE;
        }
        log.startAt(offset);
        return ErrorCode.NONE;
    }

    /// Forgets idempotent producers that were inactive for `expirationMs`.
    public int expireProducers(long nowMs, long expirationMs) {
        return producers().expire(nowMs, expirationMs);
    }

    // ---- the end ----

    /// Drops everything from `offset` on, and the whole batch that holds it.
    ///
    /// @return what is to be deleted later
    public DeletionTask truncateTo(long offset, long nowMs) {
        if (offset < localStartOffset()) {
            // The start must not rise: as a leader, this log would have everything before it deleted from the store.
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

    /// Drops everything; the next record gets `newStartOffset`.
    ///
    /// @return what is to be deleted later
    public DeletionTask truncateFully(long newStartOffset, long nowMs) {
        return failStop.guard(() -> {
            var deletion = log.restartAt(newStartOffset, nowMs);
            writer.restarted(new ProducerStateManager());
            return deletion;
        });
    }

    // ---- closing ----

    /// Makes everything durable and closes all files, so that the next start has nothing to recover. Blocking: runs
    /// off the shard, which must no longer use the log. If the log has failed, its files are only closed.
    ///
    /// @throws DirectoryFaultException when the log could not be made durable: its directory was not shut down
    /// cleanly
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
            // A start after a clean stop would trust the incomplete transaction index, and serve aborted records.
            throw new DiskFullException("index the aborted transactions of", directory(), "no space left");
        }
    }

    /// The state of this log for the next start; valid after [#close].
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

    /// Closes all files without making anything durable, for a partition that is deleted.
    public void abandon() {
        for (var i = 0; i < log.segments().count(); i++) {
            log.segments().get(i).close();
        }
    }

    // ---- plain facts ----

    /// Compacts and repairs the log.
    public LogCleaner cleaner() {
        return cleaner;
    }

    /// Hands segments to the object store.
    public LogTiering tiering() {
        return new LogTiering(log, reader, writer, failStop);
    }

    /// Finds damage in the log.
    public LogScrubber scrubber() {
        return scrubber;
    }

    /// The partition that the log belongs to.
    public TopicPartition partition() {
        return partition;
    }

    /// The directory of its files.
    public Path directory() {
        return log.directory();
    }

    /// The settings in force.
    public LogConfig config() {
        return log.config();
    }

    /// Other settings from now on.
    public void reconfigure(LogConfig newConfig) {
        log.reconfigure(newConfig);
    }

    /// First offset that readers may ask for.
    public long logStartOffset() {
        return log.startOffset();
    }

    /// First offset that [#read] takes. Only in a tiered log can it lie behind the start.
    public long localStartOffset() {
        return log.localStartOffset();
    }

    /// Offset of the next record: the log end offset.
    public long nextOffset() {
        return log.nextOffset();
    }

    /// Everything before was forced to the disk.
    public long recoveryPoint() {
        return durability.recoveryPoint();
    }

    /// Everything before is durable in the sense of the log's flush mode.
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

    /// The idempotent producers.
    public ProducerStateManager producers() {
        return writer.producers();
    }

    /// How many segments there are.
    public int segmentCount() {
        return log.segments().count();
    }

    /// Bytes of all segments.
    public long size() {
        return log.segments().size();
    }

    @Override
    public String toString() {
        return "PartitionLog[%s, offsets %s to %s]".formatted(partition, logStartOffset(), nextOffset());
    }
}
