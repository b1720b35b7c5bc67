package io.highwater.broker.server.runtime.maintenance;

import io.highwater.broker.log.LogCompaction;
import io.highwater.broker.log.cleanup.CleanedGroup;
import io.highwater.broker.log.cleanup.CleanerStats;
import io.highwater.broker.log.cleanup.CompactionCancelledException;
import io.highwater.broker.log.cleanup.CompactionImpossibleException;
import io.highwater.broker.log.cleanup.CompactionObserver;
import io.highwater.broker.log.cleanup.CompactionSettings;
import io.highwater.broker.log.cleanup.LogToClean;
import io.highwater.broker.log.directory.OffsetCheckpointFile;
import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.metrics.CompactionMetrics;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts logs in the background: first the one most overdue by `max.compaction.lag.ms`, then the one with the
/// highest dirty ratio. The settings may change at runtime.
///
/// Cleaner threads read and write, and the partition's shard swaps in each finished segment. A log with a corrupt batch
/// is reported and excluded from further compaction; the other logs are unaffected.
public final class LogCleanerManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogCleanerManager.class);
    private static final long SHUTDOWN_MS = 10_000;

    private final Supplier<CompactionSetup> setup;
    private final Shard shard;
    private final Partitions partitions;
    private final LogManager storage;
    private final CheckpointWriter checkpoints;
    private final CompactionMetrics metrics;
    private final RandomGenerator random;
    private final Throttler throttler = new Throttler();
    /// The partitions that cannot be compacted.
    private final Set<Uncleanable> uncleanable = ConcurrentHashMap.newKeySet();

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<Integer, Thread> threads = new ConcurrentHashMap<>();

    private record Uncleanable(Uuid topicId, int partition) {}

    /// A compacted log with its dirtiness, and whether it is due.
    private record Candidate(Partition partition, LogToClean dirtiness, boolean isDue) {}

    /// @param setup supplies the current settings; called repeatedly
    /// @param random generates the secrets for hashing keys
    public LogCleanerManager(
            Supplier<CompactionSetup> setup,
            Shard shard,
            Partitions partitions,
            LogManager storage,
            CheckpointWriter checkpoints,
            CompactionMetrics metrics,
            RandomGenerator random) {
        this.setup = setup;
        this.shard = shard;
        this.partitions = partitions;
        this.storage = storage;
        this.checkpoints = checkpoints;
        this.metrics = metrics;
        this.random = random;
    }

    public void start() {
        start(0);
    }

    private void start(int number) {
        threads.computeIfAbsent(number, _ -> {
            var thread = new Thread(() -> work(number), "compaction-" + number);
            thread.setDaemon(true);
            thread.start();
            return thread;
        });
    }

    /// Runs one cleaner thread. Thread 0 always runs, and starts the others; surplus threads exit.
    private void work(int number) {
        try {
            // Begin with a back-off, so as not to slow down startup.
            boolean isIdle = true;
            while (!(isIdle ? closed.await(setup.get().backoffMs(), TimeUnit.MILLISECONDS) : isClosed())) {
                CompactionSetup now = setup.get();
                if (number > 0 && number >= now.threads()) {
                    threads.remove(number);
                    return;
                }
                for (int other = 1; number == 0 && other < now.threads(); other++) {
                    start(other);
                }
                isIdle = number >= now.threads() || !compactOne();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /// Compacts the most urgent log, and returns whether a log was compacted.
    private boolean compactOne() {
        try {
            Optional<Candidate> next = survey();
            return next.isPresent()
                    && compact(next.get().partition(), next.get().dirtiness());
        } catch (RuntimeException e) {
            if (!isClosed()) {
                LOG.atError().setCause(e).log("compaction could not look for work; it tries again");
            }
            return false;
        }
    }

    // --- selecting a log

    private Optional<Candidate> survey() {
        List<Candidate> candidates = join(partitions.<Optional<Candidate>>survey(shard, this::candidate)).stream()
                .flatMap(Optional::stream)
                .toList();
        metrics.surveyed(
                candidates.stream()
                        .mapToDouble(candidate -> candidate.dirtiness().ratio())
                        .max()
                        .orElse(0),
                candidates.stream()
                        .filter(Candidate::isDue)
                        .mapToLong(candidate -> candidate.dirtiness().dirtyBytes())
                        .sum());
        return candidates.stream()
                .filter(Candidate::isDue)
                .max(Comparator.<Candidate>comparingLong(
                                candidate -> candidate.dirtiness().overdueMs())
                        .thenComparingDouble(candidate -> candidate.dirtiness().ratio()));
    }

    /// Measures a partition's dirtiness; called on its shard.
    private Optional<Candidate> candidate(Partition partition) {
        if (!partition.log().config().compacts() || uncleanable.contains(key(partition))) {
            return Optional.empty();
        }
        return partition
                .compaction()
                .survey(cleanedUpTo(partition), Long.MAX_VALUE)
                .map(dirtiness -> new Candidate(
                        partition,
                        dirtiness,
                        dirtiness.isDue(partition.log().config().compaction())));
    }

    private static Uncleanable key(Partition partition) {
        return new Uncleanable(partition.topicId(), partition.id().partition());
    }

    private long cleanedUpTo(Partition partition) {
        return storage.cleanedOffsets(partition.id())
                .map(cleaned -> cleaned.offset(partition.id()))
                .orElse(0L);
    }

    // --- compacting

    private boolean compact(Partition partition, LogToClean dirtiness) {
        if (checkpoints.recoveryPoint(partition) < dirtiness.end()) {
            // Crash recovery treats an offset gap as data loss unless it is below the checkpointed recovery point.
            checkpoints.write();
        }
        long durableEnd = checkpoints.recoveryPoint(partition);
        Optional<LogCompaction> begun = join(partition
                .shard()
                .ask(() -> CompletableFuture.completedFuture(
                        partition.compaction().begin(cleanedUpTo(partition), durableEnd))));
        if (begun.isEmpty()) {
            return false;
        }
        try (LogCompaction compaction = begun.get()) {
            run(partition, compaction);
            return true;
        } catch (CompactionCancelledException e) {
            LOG.atInfo().addKeyValue("partition", partition).log("compaction given up: {}", e.getMessage());
        } catch (CorruptBatchException | CompactionImpossibleException e) {
            giveUp(partition, e);
        } catch (DiskFullException e) {
            LOG.atWarn().addKeyValue("partition", partition).setCause(e).log("no room for compaction; it tries again");
        } catch (DirectoryFaultException e) {
            partition.shard().execute(() -> partition.fault(e));
        } finally {
            metrics.ended(partition.toString());
            partition.shard().execute(partition.compaction()::end);
        }
        return false;
    }

    private void run(Partition partition, LogCompaction compaction) {
        long start = System.nanoTime();
        CleanerStats stats = compaction
                .work()
                .run(
                        settings(partition),
                        new Watch(partition, compaction.work().bytesToRead()),
                        group -> swapIn(partition, compaction, group));
        long took = System.nanoTime() - start;
        storage.cleanedOffsets(partition.id())
                .filter(_ -> partition.compaction().isWanted())
                .ifPresent(cleaned -> note(cleaned, partition, stats.endOffset()));
        metrics.compacted(
                took,
                stats.sizeBefore() - stats.sizeAfter(),
                stats.recordsRead(),
                stats.recordsRead() - stats.recordsKept());

        LOG.atInfo()
                .addKeyValue("partition", partition)
                .addKeyValue("offset", stats.endOffset())
                .addKeyValue("durationMs", TimeUnit.NANOSECONDS.toMillis(took))
                .log(
                        "compacted from {} to {} bytes, {} to {} records, {} keys in {} bytes of memory",
                        stats.sizeBefore(),
                        stats.sizeAfter(),
                        stats.recordsRead(),
                        stats.recordsKept(),
                        stats.keys(),
                        stats.mapBytes());
    }

    private static void note(OffsetCheckpointFile cleaned, Partition partition, long offset) {
        cleaned.put(partition.id(), offset);
    }

    private CompactionSettings settings(Partition partition) {
        CompactionSetup now = setup.get();
        int sharers = Math.max(1, now.threads());
        return new CompactionSettings(
                now.mapBytes() / sharers,
                now.bufferBytes() / sharers / 2,
                random.nextLong(),
                random.nextLong(),
                partition.shard().nowMs());
    }

    private static void swapIn(Partition partition, LogCompaction compaction, CleanedGroup group) {
        join(partition.shard().ask(() -> {
            partition.compaction().swapIn(compaction.finished(group));
            return CompletableFuture.completedFuture(true);
        }));
    }

    private void giveUp(Partition partition, RuntimeException cause) {
        uncleanable.add(key(partition));
        metrics.gaveUp(partition.toString(), String.valueOf(cause.getMessage()));
        LOG.atError()
                .addKeyValue("partition", partition)
                .setCause(cause)
                .log("this log cannot be compacted and is left alone until the next start");
    }

    /// Throttles one compaction, and aborts it when it is no longer needed.
    private final class Watch implements CompactionObserver {
        private final Partition partition;
        private final long bytesToRead;
        private long bytesRead;

        private Watch(Partition partition, long bytesToRead) {
            this.partition = partition;
            this.bytesToRead = bytesToRead;
        }

        @Override
        public void read(int bytes) {
            bytesRead += bytes;
            metrics.read(bytes);
            metrics.progressed(partition.toString(), Math.min(1, (double) bytesRead / bytesToRead));
            goOn(bytes);
        }

        @Override
        public void written(int bytes) {
            metrics.written(bytes);
            goOn(bytes);
        }

        private void goOn(int bytes) {
            if (isClosed() || !partition.compaction().isWanted()) {
                throw new CompactionCancelledException("the partition is leaving");
            }
            throttler.moved(bytes, setup.get().maxBytesPerSecond());
        }
    }

    private static <T> T join(CompletionStage<T> answer) {
        try {
            return answer.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    /// Cancels running compactions between two reads; segments that are already swapped in remain.
    @Override
    public void close() {
        closed.countDown();
        try {
            for (Thread thread : threads.values()) {
                thread.join(SHUTDOWN_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
