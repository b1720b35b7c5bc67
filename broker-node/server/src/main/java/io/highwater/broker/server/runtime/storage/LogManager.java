package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.LogState;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.directory.ClosedPartition;
import io.highwater.broker.log.directory.HostedPartition;
import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.directory.OffsetCheckpointFile;
import io.highwater.broker.log.directory.UnusableDirectoryException;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.recovery.ClosedLog;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds, opens and deletes the logs in the node's log directories. Empty directories are formatted automatically.
///
/// The file's sections are: opening, logs, deletion, checkpoints, failures, accessors. [LogDirectories] tracks which
/// directories are usable, and which node and cluster they belong to.
///
/// Thread-safety: all methods block, and must run off the shards. Partitions may be opened and deleted concurrently.
public final class LogManager implements AutoCloseable {
    /// The partition of the cluster metadata log.
    public static final TopicPartition METADATA = new TopicPartition("__cluster_metadata", 0);

    private static final Logger LOG = LoggerFactory.getLogger(LogManager.class);
    /// Kafka's fixed id of the metadata topic.
    private static final Uuid METADATA_TOPIC_ID = new Uuid(0, 1);

    private final LogDirectories directories;
    private final SecureRandom random;
    /// The partitions found at startup that have not been opened yet.
    private final Map<TopicPartition, HostedPartition> found = new ConcurrentHashMap<>();
    /// Further directories of the same partition name with another topic id: the topic was recreated, and a failed
    /// log directory or a power loss preserved the old one. Only the metadata shows which is current.
    private final List<Namesake> namesakes = new CopyOnWriteArrayList<>();

    private final Placements placements;
    private final FutureLogs copies;
    /// The state of closed logs, to be stored for the next start.
    private final Map<TopicPartition, ClosedPartition> closed = new ConcurrentHashMap<>();

    private volatile boolean hasLostFolders;

    /// The directory and initial state with which a log is opened.
    private record Folder(LogDirectory directory, Path path, LogState state, long highWatermark) {}

    private record Namesake(LogDirectory directory, HostedPartition hosted) {}

    private LogManager(LogDirectories directories, SecureRandom random) {
        this.directories = directories;
        this.random = random;
        this.placements = new Placements(directories);
        this.copies = new FutureLogs(directories, placements, hosted -> found.put(hosted.partition(), hosted), random);
    }

    // --- opening

    /// Locks and scans the log directories, and formats new ones. Unusable directories are skipped.
    ///
    /// @param reserveBytes `highwater.disk.reserve.bytes`
    /// @param clusterId the required cluster id; empty to accept any
    /// @param newCluster supplies the cluster id if `clusterId` is empty and all directories are new; may be slow
    /// @throws WrongIdentityException if a directory belongs to another cluster or node
    public static LogManager open(
            Disk disk,
            JournalSettings journal,
            long reserveBytes,
            List<Path> logDirs,
            Path metadataDir,
            int nodeId,
            String clusterId,
            Supplier<String> newCluster,
            SecureRandom random) {
        LogDirectories directories = LogDirectories.open(
                disk, journal, reserveBytes, logDirs, metadataDir, nodeId, clusterId, newCluster, random);
        try {
            var storage = new LogManager(directories, random);
            directories.onlineWithMetadata().forEach(storage::lookInto);
            if (!storage.found.containsKey(METADATA)) {
                // A node that voted with a previous log must not vote with an empty one under the same directory id.
                directories.renewMetadata(random);
            }
            return storage;
        } catch (RuntimeException e) {
            directories.close();
            throw e;
        }
    }

    private void lookInto(LogDirectory directory) {
        LogDirectory.Content content;
        try {
            content = directory.content();
        } catch (DirectoryFaultException e) {
            directories.fail(directory.path(), e);
            return;
        }
        hasLostFolders = hasLostFolders || content.hasLostFolders();
        content.copies().forEach(copy -> copies.found(copy, directory));
        content.partitions().forEach(partition -> take(directory, partition));
    }

    private void take(LogDirectory directory, HostedPartition hosted) {
        TopicPartition partition = hosted.partition();
        HostedPartition other = found.get(partition);
        if (other != null && !other.topicId().equals(hosted.topicId()) && !partition.equals(METADATA)) {
            namesakes.add(new Namesake(directory, hosted));
        } else if (other != null && areBothInDoubt(directory, hosted)) {
            String reason = "another log directory has one of the same name, and neither names its topic";
            setAside(partition, reason);
            setAside(directory, partition, reason);
            hasLostFolders = true;
        } else if (other == null || isNewer(directory, hosted, other)) {
            found.put(partition, hosted);
            placements.put(partition, directory, hosted.topicId());
        }
    }

    /// Whether two directories are indistinguishable: a power loss tore their topic ids, and successor markers
    /// agree.
    private boolean areBothInDoubt(LogDirectory directory, HostedPartition hosted) {
        TopicPartition partition = hosted.partition();
        LogDirectory elsewhere = placements.of(partition).orElseThrow().directory();
        return hosted.topicId().equals(Uuid.ZERO)
                && !partition.equals(METADATA)
                && directory.isSuccessor(partition) == elsewhere.isSuccessor(partition);
    }

    private static boolean areOtherTopics(Uuid one, Uuid other) {
        return !one.equals(Uuid.ZERO) && !other.equals(Uuid.ZERO) && !one.equals(other);
    }

    /// Deletes the older of two logs that an interrupted move left behind, and returns whether `hosted` is the
    /// newer.
    private boolean isNewer(LogDirectory directory, HostedPartition hosted, HostedPartition other) {
        TopicPartition partition = hosted.partition();
        LogDirectory elsewhere = placements.of(partition).orElseThrow().directory();
        boolean isNewer = directory.isSuccessor(partition);
        if (isNewer == elsewhere.isSuccessor(partition)) {
            throw new UnusableDirectoryException(
                    hosted.path(),
                    "the same partition lies in %s as well; take the older one of both away".formatted(other.path()));
        }
        (isNewer ? elsewhere : directory).delete(partition, random).run();
        return isNewer;
    }

    // --- logs

    /// Returns the directory in which the metadata log was found at startup.
    public Optional<Path> metadataFolder() {
        return Optional.ofNullable(found.get(METADATA)).map(HostedPartition::path);
    }

    /// Marks the directories as in use: until the next clean shutdown, a start must recover their logs.
    public void begin() {
        directories.begin();
    }

    /// Opens the metadata log, which is always flushed before a request gets its response.
    public PartitionLog openMetadataLog(long nowMs) {
        LogDirectory directory = directories.metadata();
        HostedPartition hosted = found.remove(METADATA);
        placements.put(METADATA, directory, METADATA_TOPIC_ID);
        Path path = hosted == null ? directory.create(METADATA, METADATA_TOPIC_ID) : hosted.path();
        if (hosted == null) {
            directory.force();
        }
        LogConfig config =
                LogConfig.of(Map.of("cleanup.policy", "compact", "retention.ms", "-1", "flush.mode", "group-commit"));
        return makeDurable(PartitionLog.open(
                directory.disk(),
                path,
                METADATA,
                config,
                hosted == null ? LogState.NEW : hosted.state(),
                nowMs,
                RecoveryReport::tell));
    }

    /// Sets aside an unusable metadata log, which must not be open, so that the next one starts empty. The
    /// directory gets a new id, because its votes are lost.
    public void setMetadataAside(String reason) {
        setAside(METADATA, reason);
        placements.forceNames();
        directories.renewMetadata(random);
    }

    /// An opened log.
    ///
    /// @param highWatermark the last known high watermark; 0 if unknown
    /// @param space the disk space of its log directory
    public record Opened(PartitionLog log, long highWatermark, DiskSpace space) {}

    /// Opens a partition's log where it was found, or in the log directory with the fewest partitions. A new
    /// directory is durable after the next [#forceNames], and recovered records after the first flush.
    ///
    /// @param isNew whether the partition was just created, and so cannot be in a failed directory
    /// @throws DirectoryOfflineException if the partition must be in a failed directory
    public Opened openLog(TopicPartition partition, Uuid topicId, LogConfig config, long nowMs, boolean isNew) {
        Folder folder = place(partition, topicId, isNew);
        PartitionLog log = PartitionLog.open(
                folder.directory().disk(),
                folder.path(),
                partition,
                config,
                folder.state(),
                nowMs,
                RecoveryReport::tell);
        found.remove(partition);
        return new Opened(
                log,
                folder.highWatermark(),
                directories.space(folder.directory().path()));
    }

    private static PartitionLog makeDurable(PartitionLog log) {
        if (log.recoveryPoint() < log.nextOffset()) {
            try {
                log.prepareFlush().ifPresent(task -> {
                    task.run();
                    log.flushed(task);
                });
            } catch (DirectoryFaultException e) {
                log.abandon();
                throw e;
            }
        }
        return log;
    }

    private Folder place(TopicPartition partition, Uuid topicId, boolean isNew) {
        synchronized (placements) {
            setOlderTopicsAside(partition, topicId);
            HostedPartition hosted = found.get(partition);
            Optional<LogDirectory> known = placements.of(partition).map(Placements.Placement::directory);
            boolean isLost = known.isEmpty()
                    ? !directories.failed().isEmpty() && (!isNew || directories.hasFailedSuccessor(partition))
                    : directories.isFailed(known.get().path());
            if (isLost) {
                throw new DirectoryOfflineException(
                        partition, directories.failed().keySet());
            }
            LogDirectory directory = known.orElseGet(() -> placements.choose(partition));
            if (known.isEmpty()) {
                // Checked before placing it, so that deleting its topic cannot delete another topic's directory.
                directory.requireOwnFolder(partition);
            }
            placements.put(partition, directory, topicId);
            return hosted == null
                    ? create(partition, topicId, directory, isNew)
                    : new Folder(directory, hosted.path(), hosted.state(), hosted.highWatermark());
        }
    }

    private void setOlderTopicsAside(TopicPartition partition, Uuid topicId) {
        HostedPartition hosted = found.get(partition);
        if (hosted != null && areOtherTopics(hosted.topicId(), topicId)) {
            setAside(partition, "it belongs to an older topic of the same name");
        }
        String reason = "the partition lies in another log directory; this one may be of an older topic of its name";
        for (Namesake namesake : namesakesOf(partition)) {
            if (counts(namesake, topicId)) {
                setAside(partition, reason);
                take(namesake.directory(), namesake.hosted());
            } else {
                setAside(namesake.directory(), partition, reason);
            }
            namesakes.remove(namesake);
        }
    }

    /// Whether a duplicate directory is the topic's current one, which it may be even if a power loss tore its id.
    /// Of two candidates, the one with the successor marker wins, or else the one with the topic's id.
    private boolean counts(Namesake namesake, Uuid topicId) {
        TopicPartition partition = namesake.hosted().partition();
        if (areOtherTopics(namesake.hosted().topicId(), topicId)) {
            return false;
        }
        boolean isSuccessor = namesake.directory().isSuccessor(partition);
        return placements
                .of(partition)
                .map(placed -> isSuccessor == placed.directory().isSuccessor(partition)
                        ? namesake.hosted().topicId().equals(topicId)
                        : isSuccessor)
                .orElse(true);
    }

    private Stream<HostedPartition> namesakesIn(LogDirectory directory) {
        return namesakes.stream()
                .filter(namesake -> namesake.directory().equals(directory))
                .map(Namesake::hosted);
    }

    private List<Namesake> namesakesOf(TopicPartition partition) {
        return namesakes.stream()
                .filter(namesake -> namesake.hosted().partition().equals(partition))
                .toList();
    }

    private Folder create(TopicPartition partition, Uuid topicId, LogDirectory directory, boolean isNew) {
        if (!isNew) {
            LOG.atWarn()
                    .addKeyValue("partition", partition)
                    .addKeyValue("directory", directory.path())
                    .log("begins empty, because no folder was found for it; if it had one, that was deleted or its"
                            + " disk replaced");
        }
        // A failed directory may still have an older log of this name, so mark the new one as its successor.
        Path path = directories.failed().isEmpty()
                ? directory.create(partition, topicId)
                : directory.adopt(partition, directory.createCopy(partition, topicId, random));
        placements.renamed(directory);
        return new Folder(directory, path, LogState.NEW, 0);
    }

    /// Makes all earlier creations and deletions of partition directories durable.
    public void forceNames() {
        placements.forceNames();
    }

    /// Sets the log directory for a partition that this node does not have yet.
    public void prefer(TopicPartition partition, Path path) {
        placements.prefer(partition, path);
    }

    public FutureLogs copies() {
        return copies;
    }

    /// Registers a cleanly closed log that will be reopened.
    public void closed(Uuid topicId, PartitionLog log, long highWatermark) {
        found.put(log.partition(), FutureLogs.hosted(topicId, log, log.directory(), highWatermark));
    }

    /// Registers a log that was abandoned without a disk failure, and will be reopened with recovery.
    public void abandoned(Uuid topicId, PartitionLog log, long highWatermark) {
        var state = new LogState(log.logStartOffset(), log.recoveryPoint(), false);
        found.put(
                log.partition(), new HostedPartition(log.partition(), log.directory(), topicId, state, highWatermark));
    }

    // --- deletion

    /// Removes the directory of a partition whose log was abandoned, and returns a task that deletes its files.
    public Runnable delete(TopicPartition partition) {
        synchronized (placements) {
            found.remove(partition);
            Optional<LogDirectory> directory = placements
                    .remove(partition)
                    .map(Placements.Placement::directory)
                    .filter(left -> !directories.isFailed(left.path()));
            directory.ifPresent(placements::renamed);
            return directory.map(left -> left.delete(partition, random)).orElse(() -> {});
        }
    }

    /// Renames the directories that belong to no topic, which frees their names but keeps the data for an operator.
    ///
    /// @param isWanted whether a partition of this name belongs to a topic
    public void setStraysAside(Predicate<TopicPartition> isWanted) {
        synchronized (placements) {
            for (TopicPartition partition : List.copyOf(found.keySet())) {
                if (!isWanted.test(partition)) {
                    try {
                        setAside(partition, "it belongs to no topic");
                        for (Namesake namesake : namesakesOf(partition)) {
                            setAside(namesake.directory(), partition, "it belongs to no topic");
                            namesakes.remove(namesake);
                        }
                    } catch (DirectoryFaultException e) {
                        LOG.atError()
                                .addKeyValue("partition", partition)
                                .setCause(e)
                                .log("belongs to no topic and could not be renamed");
                    }
                }
            }
            placements.forceNames();
            copies.deleteLost();
        }
    }

    private void setAside(TopicPartition partition, String reason) {
        found.remove(partition);
        placements
                .remove(partition)
                .map(Placements.Placement::directory)
                .ifPresent(directory -> setAside(directory, partition, reason));
    }

    private void setAside(LogDirectory directory, TopicPartition partition, String reason) {
        placements.renamed(directory);
        Path target = directory.setAside(partition, random);
        LOG.atWarn()
                .addKeyValue("partition", partition)
                .addKeyValue("file", target)
                .log("a folder was set aside: {}; delete it if its data is not needed", reason);
    }

    /// Returns the cleaner offset checkpoint of the partition's log directory.
    public Optional<OffsetCheckpointFile> cleanedOffsets(TopicPartition partition) {
        return placements.of(partition).map(placement -> placement.directory().cleanedOffsets());
    }

    // --- checkpoints

    /// A log's offsets, as checkpointed for the next start.
    ///
    /// @param topicId distinguishes the partition from a later one of the same name
    /// @param recoveryPoint the offset up to which the log is flushed
    public record Position(
            TopicPartition partition, Uuid topicId, long recoveryPoint, long logStartOffset, long highWatermark) {}

    /// Writes the checkpoints of all directories. Deleted partitions are omitted, because entries are keyed by
    /// name, which another topic may have reused. Partitions that could not be opened keep their previous entries.
    ///
    /// @return the positions that were written; none for a full or failed directory
    public Set<Position> checkpoint(List<Position> positions) {
        var written = new HashSet<Position>();
        synchronized (placements) {
            for (LogDirectory directory : directories.onlineWithMetadata()) {
                List<Position> own = positions.stream()
                        .filter(position -> liesIn(directory, position))
                        .toList();
                if (write(checkpoints(directory, own), directory)) {
                    written.addAll(own);
                }
            }
        }
        return written;
    }

    private boolean liesIn(LogDirectory directory, Position position) {
        var here = new Placements.Placement(directory, position.topicId());
        return placements.of(position.partition()).filter(here::equals).isPresent();
    }

    private Checkpoints checkpoints(LogDirectory directory, List<Position> positions) {
        var file = new Checkpoints();
        Stream.concat(
                        found.values().stream().filter(hosted -> placements.isIn(directory, hosted.partition())),
                        namesakesIn(directory))
                .forEach(hosted -> file.put(
                        hosted.partition(),
                        hosted.state().recoveryPoint(),
                        hosted.state().logStartOffset(),
                        hosted.highWatermark()));
        for (Position position : positions) {
            file.put(
                    position.partition(),
                    position.recoveryPoint(),
                    position.logStartOffset(),
                    position.highWatermark());
        }
        return file;
    }

    private boolean write(Checkpoints file, LogDirectory directory) {
        try {
            file.write(directory);
            return true;
        } catch (DirectoryFaultException e) {
            if (!directories.fail(directory.path(), e)) {
                LOG.atWarn()
                        .addKeyValue("directory", directory.path())
                        .addKeyValue("error", e.getMessage())
                        .log("checkpoints could not be written; compaction and DeleteRecords wait for them");
            }
            return false;
        }
    }

    /// Records the state of a cleanly closed log for the next start.
    public void noteClosed(TopicPartition partition, Uuid topicId, ClosedLog log) {
        closed.put(partition, new ClosedPartition(partition, topicId, log));
    }

    /// Records a clean shutdown; called after all logs are closed and all checkpoints are written.
    ///
    /// @param unclean the partitions whose logs may be incomplete; their directories are recovered at the next
    ///     start
    public void markCleanShutdown(long brokerEpoch, Collection<TopicPartition> unclean) {
        var unchecked = new ArrayList<>(unclean);
        // A log that was never opened was not recovered from an earlier crash either.
        found.values().stream()
                .filter(hosted -> !hosted.state().cleanShutdown())
                .forEach(hosted -> unchecked.add(hosted.partition()));
        for (LogDirectory directory : directories.onlineWithMetadata()) {
            if (unchecked.stream().noneMatch(partition -> placements.isIn(directory, partition))
                    && namesakesIn(directory).findAny().isEmpty()) {
                directory.markCleanShutdown(
                        brokerEpoch,
                        closed.values().stream()
                                .filter(log -> placements.isIn(directory, log.partition()))
                                .toList());
            } else {
                directory.forgetRunning();
            }
        }
    }

    @Override
    public void close() {
        directories.close();
    }

    // --- failures

    /// Marks a partition's whole log directory as failed. Unknown partitions are ignored.
    public void fail(TopicPartition partition, Throwable cause) {
        placements
                .of(partition)
                .ifPresent(placement -> directories.fail(placement.directory().path(), cause));
    }

    // --- accessors

    public LogDirectories directories() {
        return directories;
    }

    /// Returns [LogDirectories#formerBrokerEpoch], or -1 if a partition's directory was lost.
    public long formerBrokerEpoch() {
        return hasLostFolders ? -1 : directories.formerBrokerEpoch();
    }

    /// Returns the log directory that contains a partition.
    public Optional<Path> pathOf(TopicPartition partition) {
        return placements.of(partition).map(placement -> placement.directory().path());
    }

    /// Returns the partitions in the log directories, open or not, except for the metadata log.
    public Set<TopicPartition> partitions() {
        Set<TopicPartition> all = placements.partitions();
        all.remove(METADATA);
        return all;
    }
}
