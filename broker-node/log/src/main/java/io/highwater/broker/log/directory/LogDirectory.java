package io.highwater.broker.log.directory;

import io.highwater.broker.log.DeletionTask;
import io.highwater.broker.log.LogState;
import io.highwater.broker.log.journal.Journal;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.recovery.ClosedLog;
import io.highwater.broker.log.store.DirectoryLock;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskEntry;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.TextChecksum;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One log directory, locked for this process until closed.
///
/// Provides the directory's partitions, the previous broker's checkpoints, and whether that broker shut down cleanly.
/// [#begin] removes the clean shutdown marker, and [#markCleanShutdown] writes it again. After a kill, the marker from
/// [#markRunning] shows whether the operating system has kept running since.
///
/// All methods block. Thread-safety: any thread; each partition is created or deleted by one thread at a time.
public final class LogDirectory implements AutoCloseable {
    private static final String LOCK = ".lock";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final String RUNNING = ".highwater_running";
    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    private static final String LOG_START_OFFSETS = "log-start-offset-checkpoint";
    private static final String HIGH_WATERMARKS = "replication-offset-checkpoint";
    private static final String CLEANED_OFFSETS = "cleaner-offset-checkpoint";
    /// A marker file that indicates that compaction has read every batch before the cleaned offsets.
    private static final String FULLY_CLEANED = ".highwater_cleaner";

    private static final String DELETE_SUFFIX = "-delete";
    private static final String STRAY_SUFFIX = "-stray";
    private static final String COPY_SUFFIX = "-future";
    /// A marker file in a partition that was moved from another log directory, where a stale copy may remain.
    private static final String SUCCESSOR = ".highwater_successor";
    private static final Pattern COPY = Pattern.compile("-(\\d{1,9})\\.[^.]*" + COPY_SUFFIX + "$");
    private static final int MAX_NAME = 255;
    private static final long NO_EPOCH = -1;
    private static final Pattern BROKER_EPOCH = Pattern.compile("\"brokerEpoch\":\\s*(\\d{1,18})\\b");

    private final Disk disk;
    private final Journal journal;
    private final Path path;
    private final DirectoryLock lock;
    /// Whether the directory had no lock file when it was opened.
    private final boolean isFirst;

    private final boolean cleanlyShutDown;
    private final long formerBrokerEpoch;
    private final ClosedLogs closedLogs;
    private final OffsetCheckpointFile recoveryPoints;
    private final OffsetCheckpointFile logStartOffsets;
    private final OffsetCheckpointFile highWatermarks;
    private final OffsetCheckpointFile cleanedOffsets;
    private volatile boolean begun;

    private LogDirectory(
            Journal journal,
            Path path,
            DirectoryLock lock,
            boolean isFirst,
            boolean cleanlyShutDown,
            long formerBrokerEpoch,
            ClosedLogs closedLogs) {
        this.disk = journal.disk();
        this.journal = journal;
        this.path = path;
        this.lock = lock;
        this.isFirst = isFirst;
        this.cleanlyShutDown = cleanlyShutDown;
        this.formerBrokerEpoch = formerBrokerEpoch;
        this.closedLogs = closedLogs;
        this.recoveryPoints = new OffsetCheckpointFile(disk, path.resolve(RECOVERY_POINTS));
        this.logStartOffsets = new OffsetCheckpointFile(disk, path.resolve(LOG_START_OFFSETS));
        this.highWatermarks = new OffsetCheckpointFile(disk, path.resolve(HIGH_WATERMARKS));
        this.cleanedOffsets = new OffsetCheckpointFile(disk, path.resolve(CLEANED_OFFSETS));
    }

    /// Opens the directory with the journal disabled.
    public static LogDirectory open(Disk disk, Path path) {
        return open(disk, path, JournalSettings.OFF);
    }

    /// Opens the directory, creating it if necessary, and replays its journal.
    ///
    /// @throws io.highwater.broker.log.store.DirectoryInUseException if another broker holds its lock
    public static LogDirectory open(Disk disk, Path path, JournalSettings journal) {
        disk.createDirectories(path);
        var isFirst = !disk.exists(path.resolve(LOCK));
        var lock = disk.lock(path.resolve(LOCK));
        try {
            var marker = path.resolve(CLEAN_SHUTDOWN);
            var clean = disk.exists(marker);
            var brokerEpoch = clean ? brokerEpoch(disk, marker) : epochOfTheKilled(disk, path);
            var closedLogs = clean ? ClosedLogs.read(disk, path) : ClosedLogs.NONE;
            if (clean) {
                // After a clean shutdown, a journal exists only if that broker had no journal support.
                Journal.discard(disk, path);
            }
            var checkpoints = Stream.of(RECOVERY_POINTS, HIGH_WATERMARKS)
                    .map(name -> new OffsetCheckpointFile(disk, path.resolve(name)))
                    .toList();
            var restored =
                    Journal.open(disk, path, journal, new ForeignUseCheck(disk, path, checkpoints).outdatedSalt());
            // Without its broker epoch, the node counts as out of sync and fetches the lost records from replicas.
            return new LogDirectory(
                    restored, path, lock, isFirst, clean, restored.hasLosses() ? NO_EPOCH : brokerEpoch, closedLogs);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /// Whether the journal is enabled; see [Journal#isOn].
    public boolean hasJournal() {
        return journal.isOn();
    }

    /// Removes the clean shutdown marker. Call before any log changes, so that a startup that fails earlier leaves
    /// the directory as it was.
    public void begin() {
        begun = true;
        forgetPartialCleaning();
        if (journal.isOn()) {
            new ForeignUseCheck(disk, path, List.of(recoveryPoints, highWatermarks)).begin(journal.salt());
        }
        if (cleanlyShutDown) {
            disk.delete(path.resolve(CLEAN_SHUTDOWN));
            ClosedLogs.delete(disk, path);
            // The marker must not reappear after a power loss, where it would hide an unclean shutdown.
            disk.forceDirectory(path);
        }
    }

    /// Resets the cleaned offsets once, so that each log is compacted from its start. Earlier releases skipped
    /// large batches, whose keys must be mapped before a tombstone is removed.
    private void forgetPartialCleaning() {
        if (!disk.exists(path.resolve(FULLY_CLEANED))) {
            cleanedOffsets.delete();
            try {
                disk.write(path.resolve(FULLY_CLEANED), new byte[0]);
            } catch (DiskFullException _) {
                // The next start resets the offsets again, which only costs time.
            }
        }
    }

    private static long brokerEpoch(Disk disk, Path marker) {
        var found = BROKER_EPOCH.matcher(TextChecksum.read(disk, marker).orElse(""));
        return found.find() ? Long.parseLong(found.group(1)) : NO_EPOCH;
    }

    /// Returns the broker epoch of a process killed since the last boot, whose writes survive in the page cache, or
    /// -1.
    private static long epochOfTheKilled(Disk disk, Path path) {
        var marker = path.resolve(RUNNING);
        var isSameBoot = disk.exists(marker)
                && !disk.bootId().isEmpty()
                && TextChecksum.read(disk, marker).orElse("").contains(disk.bootId());
        return isSameBoot ? brokerEpoch(disk, marker) : NO_EPOCH;
    }

    /// Returns the cluster and node that the directory belongs to, or empty for a new directory.
    public Optional<MetaProperties> metaProperties() {
        var file = path.resolve(MetaProperties.FILE_NAME);
        return disk.exists(file) ? Optional.of(MetaProperties.read(disk, file)) : Optional.empty();
    }

    /// Assigns the directory to a cluster and node.
    public void format(MetaProperties properties) {
        disk.replace(path.resolve(MetaProperties.FILE_NAME), properties.encode());
    }

    /// Whether the partition has a directory here.
    public boolean holds(TopicPartition partition) {
        return disk.exists(path.resolve(partition.toString()));
    }

    /// Whether the previous broker closed all logs in this directory.
    public boolean wasCleanlyShutDown() {
        return cleanlyShutDown;
    }

    /// Returns the previous broker's registration epoch if all its writes to this directory survived, otherwise -1.
    public long formerBrokerEpoch() {
        return formerBrokerEpoch;
    }

    /// The contents of the log directory.
    ///
    /// @param partitions the partitions, with their checkpointed state
    /// @param copies unfinished copies from another log directory
    /// @param hasLostFolders whether the checkpoints list a partition that has no directory
    public record Content(List<HostedPartition> partitions, List<UnfinishedCopy> copies, boolean hasLostFolders) {}

    /// Lists the partitions, and completes interrupted deletions.
    public Content content() {
        var folders = disk.list(path).stream().filter(DiskEntry::isDirectory).toList();
        var flushed = recoveryPoints.read();
        var partitions = partitions(folders, flushed);
        var names = partitions.stream().map(HostedPartition::partition).collect(Collectors.toSet());
        return new Content(partitions, copies(folders), !names.containsAll(flushed.keySet()));
    }

    private List<HostedPartition> partitions(List<DiskEntry> folders, Map<TopicPartition, Long> flushed) {
        var starts = logStartOffsets.read();
        var watermarks = highWatermarks.read();
        var found = new ArrayList<HostedPartition>();
        for (var entry : folders) {
            if (entry.name().endsWith(DELETE_SUFFIX)) {
                deleteFolder(path.resolve(entry.name()));
                continue;
            }
            partition(entry).ifPresent(partition -> {
                var folder = path.resolve(entry.name());
                var closed = closedLogs.in(entry);
                found.add(new HostedPartition(
                        partition,
                        folder,
                        closed.isPresent() ? closed.get().topicId() : PartitionMetadataFile.read(disk, folder),
                        new LogState(
                                starts.getOrDefault(partition, 0L),
                                flushed.getOrDefault(partition, 0L),
                                cleanlyShutDown,
                                closed.map(ClosedLogs.Entry::log).orElse(ClosedLog.UNKNOWN)),
                        watermarks.getOrDefault(partition, 0L)));
            });
        }
        return found;
    }

    private List<UnfinishedCopy> copies(List<DiskEntry> folders) {
        return folders.stream()
                .filter(entry -> entry.name().endsWith(COPY_SUFFIX))
                .flatMap(entry -> COPY.matcher(entry.name()).results().map(name -> {
                    var folder = path.resolve(entry.name());
                    return new UnfinishedCopy(
                            PartitionMetadataFile.read(disk, folder), Integer.parseInt(name.group(1)), folder);
                }))
                .toList();
    }

    private static Optional<TopicPartition> partition(DiskEntry entry) {
        var dash = entry.name().lastIndexOf('-');
        if (dash <= 0 || dash + 1 == entry.name().length()) {
            return Optional.empty();
        }
        var number = entry.name().substring(dash + 1);
        return number.length() < 10 && isNumber(number)
                ? Optional.of(new TopicPartition(entry.name().substring(0, dash), Integer.parseInt(number)))
                : Optional.empty();
    }

    private static boolean isNumber(String text) {
        for (var i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /// Checks that the partition would get its own directory; call before [#create]. A case-insensitive file
    /// system, as on macOS, would give `Orders-0` the directory of `orders-0`.
    ///
    /// @throws IllegalStateException if the directory belongs to another partition
    public void requireOwnFolder(TopicPartition partition) {
        var name = partition.toString();
        if (disk.exists(path.resolve(name))
                && disk.list(path).stream().noneMatch(entry -> entry.name().equals(name))) {
            throw new IllegalStateException(
                    "the file system of %s ignores case, so %s would share the folder of another topic; delete the topic %s, and choose another name"
                            .formatted(path, name, partition.topic()));
        }
    }

    /// Creates a new partition's directory, which is durable only after [#force]. Checkpoints identify partitions
    /// by name only, so the entries of an older partition with this name are removed first: a log start offset
    /// beyond the new log's end would make recovery discard the new log.
    ///
    /// @return the directory, in which [io.highwater.broker.log.PartitionLog#open] creates the log
    public Path create(TopicPartition partition, Uuid topicId) {
        forget(partition);
        return createFolder(path.resolve(partition.toString()), topicId);
    }

    private void forget(TopicPartition partition) {
        recoveryPoints.forget(partition);
        logStartOffsets.forget(partition);
        highWatermarks.forget(partition);
        cleanedOffsets.forget(partition);
    }

    private Path createFolder(Path directory, Uuid topicId) {
        disk.createDirectories(directory);
        PartitionMetadataFile.write(disk, directory, topicId);
        return directory;
    }

    /// Creates the directory for a copy of a partition from another log directory. It is unused until [#adopt].
    public Path createCopy(TopicPartition partition, Uuid topicId, RandomGenerator random) {
        return createFolder(unique(partition, COPY_SUFFIX, random), topicId);
    }

    /// Removes the partition's successor marker, because a copy in another log directory is about to replace it.
    public void expectSuccessor(TopicPartition partition) {
        var folder = path.resolve(partition.toString());
        if (disk.exists(folder.resolve(SUCCESSOR))) {
            disk.delete(folder.resolve(SUCCESSOR));
            disk.forceDirectory(folder);
        }
    }

    /// Whether the partition was moved here from another log directory, so that a copy found there is stale.
    public boolean isSuccessor(TopicPartition partition) {
        return disk.exists(path.resolve(partition.toString()).resolve(SUCCESSOR));
    }

    /// Makes the copy the partition's log. The change is durable after [#force].
    ///
    /// @return the partition's directory
    public Path adopt(TopicPartition partition, Path copy) {
        forget(partition);
        disk.write(copy.resolve(SUCCESSOR), new byte[0]);
        disk.forceDirectory(copy);
        var directory = path.resolve(partition.toString());
        disk.move(copy, directory);
        return directory;
    }

    /// Deletes a copy that was not adopted.
    public void deleteCopy(Path copy) {
        deleteFolder(copy);
    }

    /// Fsyncs the log directory, which makes all earlier creations, deletions and renames of partitions durable.
    public void force() {
        disk.forceDirectory(path);
    }

    /// Renames a partition's directory for deletion, so that the partition can be recreated immediately. The log
    /// must be closed or abandoned.
    ///
    /// @return the task that deletes the files
    public Runnable delete(TopicPartition partition, RandomGenerator random) {
        var target = rename(partition, DELETE_SUFFIX, random);
        return () -> deleteFolder(target);
    }

    /// Renames a stray partition, which belongs to no topic. Like Kafka, keeps its data, which may still be needed.
    ///
    /// @return the renamed directory
    public Path setAside(TopicPartition partition, RandomGenerator random) {
        return rename(partition, STRAY_SUFFIX, random);
    }

    private Path rename(TopicPartition partition, String ending, RandomGenerator random) {
        var target = unique(partition, ending, random);
        disk.move(path.resolve(partition.toString()), target);
        return target;
    }

    private Path unique(TopicPartition partition, String ending, RandomGenerator random) {
        var unique = Uuid.random(random).toString().replace('-', '0').replace('_', '1');
        var suffix = "-%s.%s%s".formatted(partition.partition(), unique, ending);
        var topic = partition.topic();
        var kept = topic.substring(0, Math.min(topic.length(), MAX_NAME - suffix.length()));
        return path.resolve(kept + suffix);
    }

    private void deleteFolder(Path folder) {
        var files = disk.list(folder).stream()
                .map(entry -> folder.resolve(entry.name()))
                .toList();
        new DeletionTask(disk, files, 0).run();
        disk.delete(folder);
    }

    /// Returns the checkpoint of the recovery points, where crash recovery starts. Write it after flushes.
    public OffsetCheckpointFile recoveryPoints() {
        return recoveryPoints;
    }

    /// Returns the checkpoint of the log start offsets that exceed their first segment's base offset.
    public OffsetCheckpointFile logStartOffsets() {
        return logStartOffsets;
    }

    public OffsetCheckpointFile highWatermarks() {
        return highWatermarks;
    }

    /// Returns the checkpoint of the offsets up to which logs are compacted. A missing entry costs one compaction.
    public OffsetCheckpointFile cleanedOffsets() {
        return cleanedOffsets;
    }

    /// Writes the clean shutdown marker. Call last, after all logs have closed without a fault and all checkpoints
    /// are written.
    ///
    /// @param brokerEpoch the epoch of the broker's registration, or -1 if it has none
    /// @param logs the state of the logs, so that the next start need not read their files
    public void markCleanShutdown(long brokerEpoch, Collection<ClosedPartition> logs) {
        journal.drain();
        ClosedLogs.write(disk, path, logs);
        disk.replace(
                path.resolve(CLEAN_SHUTDOWN),
                TextChecksum.of("{\"version\":0,\"brokerEpoch\":%s}".formatted(brokerEpoch)));
    }

    /// Writes a marker with the broker epoch and the boot id. If this process is killed, the next one can rely on
    /// all its writes, provided that the operating system has not restarted.
    ///
    /// @param brokerEpoch the epoch of the broker's registration
    public void markRunning(long brokerEpoch) {
        // No fsync: after a power loss the marker is invalid anyway.
        var temporary = path.resolve(RUNNING + ".tmp");
        disk.write(
                temporary,
                TextChecksum.of(
                        "{\"version\":0,\"brokerEpoch\":%s,\"bootId\":\"%s\"}".formatted(brokerEpoch, disk.bootId())));
        disk.move(temporary, path.resolve(RUNNING));
    }

    /// Deletes the marker of [#markRunning], because a write has failed and the data may be incomplete.
    public void forgetRunning() {
        disk.delete(path.resolve(RUNNING));
    }

    public Path path() {
        return path;
    }

    public Disk disk() {
        return disk;
    }

    /// Releases the lock, even if the disk fails.
    @Override
    public void close() {
        try {
            journal.close();
            if (isFirst && !begun) {
                disk.delete(path.resolve(LOCK));
            }
        } finally {
            lock.close();
        }
    }
}
