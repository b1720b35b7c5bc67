package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.log.FlushTask;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Flushes the metadata log in the background, one flush at a time.
///
/// Thread-safety: none; owned by the controller's shard.
final class MetadataFlush {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataFlush.class);

    private final MetadataLog log;
    private final Shard shard;
    private final Background background;
    private final DiskSpaceWaiter diskSpace;
    private final Listener listener;
    private boolean isWanted;
    private boolean isUnderWay;
    private boolean isStopped;

    /// Receives the outcome of each flush.
    interface Listener {
        /// Called when all records before `end` are on disk.
        void flushed(long end);

        /// Called when the disk has failed.
        void failed(Throwable error);

        /// Called when the disk is full; the flush will be retried.
        void postponed();
    }

    MetadataFlush(MetadataLog log, Shard shard, Background background, Listener listener) {
        this.log = log;
        this.shard = shard;
        this.background = background;
        this.diskSpace = new DiskSpaceWaiter(shard, LOG);
        this.listener = listener;
    }

    /// Requests a flush of the appended records.
    void want() {
        isWanted = true;
    }

    boolean isUnderWay() {
        return isUnderWay;
    }

    /// Prevents further flushes.
    void stop() {
        isStopped = true;
    }

    /// Starts a flush if one was requested and none is in progress.
    void begin() {
        if (isWanted && !isUnderWay && !isStopped) {
            flush();
        }
    }

    private void flush() {
        isWanted = false;
        Optional<FlushTask> prepared = log.log().prepareFlush();
        if (prepared.isEmpty()) {
            listener.flushed(log.log().recoveryPoint());
            return;
        }
        FlushTask task = prepared.get();
        isUnderWay = true;
        background
                .flush(shard, () -> {
                    task.run();
                    return task;
                })
                .whenComplete((_, error) -> ended(task, error));
    }

    private void ended(FlushTask task, @Nullable Throwable error) {
        isUnderWay = false;
        if (error instanceof DiskFullException full) {
            log.log().notFlushed(task);
            diskSpace.await(full, this::again);
            listener.postponed();
            return;
        }
        if (error != null) {
            listener.failed(error);
            return;
        }
        try {
            log.flushed(task);
        } catch (DirectoryFaultException e) {
            listener.failed(e);
            return;
        }
        diskSpace.found();
        isWanted |= log.log().recoveryPoint() < log.log().nextOffset();
        listener.flushed(log.log().recoveryPoint());
    }

    private void again() {
        isWanted = true;
        begin();
    }
}
