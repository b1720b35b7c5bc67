package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.directory.MetaProperties;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens, assigns ids to, and monitors the directories in `log.dirs` and the metadata log directory.
///
/// A directory that is or becomes unusable is marked *failed* until the next start, and the node continues with the
/// others. The node has [#ended] when its metadata directory or all data directories have failed.
///
/// Thread-safety: any thread.
public final class LogDirectories implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    private final List<Path> dataPaths;
    private final Path metadataPath;
    private final Map<Path, LogDirectory> opened;
    private final Map<Path, DiskSpace> spaces;
    private final Map<Path, String> failed = new ConcurrentHashMap<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final String clusterId;
    private volatile Supplier<List<String>> cordoned = List::of;

    private LogDirectories(
            List<Path> dataPaths,
            Path metadataPath,
            Map<Path, LogDirectory> opened,
            Map<Path, DiskSpace> spaces,
            String clusterId) {
        this.dataPaths = dataPaths;
        this.metadataPath = metadataPath;
        this.opened = opened;
        this.spaces = spaces;
        this.clusterId = clusterId;
    }

    /// Locks the directories, and formats new ones.
    ///
    /// @param clusterId the required cluster id; empty to accept any
    /// @param newCluster supplies the cluster id if `clusterId` is empty and all directories are new
    /// @throws WrongIdentityException if a directory belongs to another cluster or node
    /// @throws DirectoryFaultException if the metadata directory or all data directories are unusable
    static LogDirectories open(
            Disk disk,
            JournalSettings journal,
            long reserveBytes,
            List<Path> dataPaths,
            Path metadataPath,
            int nodeId,
            String clusterId,
            Supplier<String> newCluster,
            SecureRandom random) {
        var opened = new LinkedHashMap<Path, LogDirectory>();
        var spaces = new HashMap<Path, DiskSpace>();
        var faults = new LinkedHashMap<Path, DirectoryFaultException>();
        try {
            var identities = new LinkedHashMap<Path, Optional<MetaProperties>>();
            for (Path path : all(dataPaths, metadataPath)) {
                try {
                    // A directory with only the metadata log has no writer that a reserve would restrict.
                    var space = new DiskSpace(disk, path, dataPaths.contains(path) ? reserveBytes : 0);
                    spaces.put(path, space);
                    LogDirectory directory = LogDirectory.open(new ReservingDisk(disk, space), path, journal);
                    opened.put(path, directory);
                    identities.put(path, directory.metaProperties());
                    if (journal.bytes() > 0 && !directory.hasJournal()) {
                        LOG.atInfo()
                                .addKeyValue("directory", path)
                                .log("too little room for a journal; free some or lower highwater.journal.bytes");
                    }
                } catch (DirectoryFaultException e) {
                    faults.put(path, e);
                }
            }
            String cluster = clusterId(identities.values(), clusterId, newCluster);
            identities.forEach((path, identity) -> identify(opened(opened, path), identity, cluster, nodeId, random));
            var directories = new LogDirectories(List.copyOf(dataPaths), metadataPath, opened, spaces, cluster);
            directories.require(faults);
            return directories;
        } catch (RuntimeException e) {
            opened.values().forEach(LogDirectory::close);
            throw e;
        }
    }

    private static Set<Path> all(List<Path> dataPaths, Path metadataPath) {
        var all = new LinkedHashSet<>(dataPaths);
        all.add(metadataPath);
        return all;
    }

    private static LogDirectory opened(Map<Path, LogDirectory> directories, Path path) {
        return Objects.requireNonNull(directories.get(path));
    }

    private static String clusterId(
            Iterable<Optional<MetaProperties>> identities, String configured, Supplier<String> newCluster) {
        for (Optional<MetaProperties> identity : identities) {
            if (identity.isPresent()) {
                String known = identity.get().clusterId();
                if (!configured.isEmpty() && !configured.equals(known)) {
                    throw new WrongIdentityException("highwater.cluster.id", configured, known);
                }
                return known;
            }
        }
        return configured.isEmpty() ? newCluster.get() : configured;
    }

    private static void identify(
            LogDirectory directory, Optional<MetaProperties> known, String cluster, int nodeId, SecureRandom random) {
        if (known.isEmpty()) {
            if (directory.holds(LogManager.METADATA)) {
                LOG.atWarn()
                        .addKeyValue("directory", directory.path())
                        .log(
                                "meta.properties is gone from a directory in use; it belongs to cluster {} from now on",
                                cluster);
            }
            directory.format(new MetaProperties(cluster, nodeId, Uuid.random(random)));
            return;
        }
        MetaProperties properties = known.get();
        if (properties.nodeId() != nodeId) {
            throw new WrongIdentityException(
                    directory.path() + ": node.id", Integer.toString(nodeId), Integer.toString(properties.nodeId()));
        }
        if (!properties.clusterId().equals(cluster)) {
            throw new WrongIdentityException(directory.path() + ": cluster.id", cluster, properties.clusterId());
        }
    }

    /// Assigns a new directory id to the metadata directory.
    void renewMetadata(SecureRandom random) {
        int nodeId = metadata().metaProperties().orElseThrow().nodeId();
        metadata().format(new MetaProperties(clusterId, nodeId, Uuid.random(random)));
    }

    private void require(Map<Path, DirectoryFaultException> faults) {
        DirectoryFaultException ofMetadata = faults.get(metadataPath);
        if (ofMetadata != null) {
            throw ofMetadata;
        }
        faults.forEach(this::fail);
        if (online().isEmpty()) {
            throw faults.values().iterator().next();
        }
    }

    // --- failures

    /// Marks a directory as failed, and returns whether that is a change. A full disk does not count as a failure.
    boolean fail(Path path, Throwable cause) {
        if (cause instanceof DiskFullException
                || failed.putIfAbsent(path, String.valueOf(cause.getMessage())) != null) {
            return false;
        }
        LOG.atError()
                .addKeyValue("directory", path)
                .setCause(cause)
                .log("a log directory failed; its partitions are offline until the node is started anew");
        opened.values().forEach(LogDirectories::forgetRunning);
        if (path.equals(metadataPath)) {
            ended.complete("the metadata log directory %s failed: %s".formatted(path, cause.getMessage()));
        } else if (online().isEmpty()) {
            ended.complete("all log directories failed, the last one is %s: %s".formatted(path, cause.getMessage()));
        }
        return true;
    }

    /// Deletes a directory's running marker. Blocks on the disk, which is acceptable because failures are rare.
    private static void forgetRunning(LogDirectory directory) {
        try {
            directory.forgetRunning();
        } catch (DirectoryFaultException e) {
            LOG.atDebug().setCause(e).log("could not delete a log directory's running marker after a failure");
        }
    }

    /// Completes with the reason when the node cannot continue.
    public CompletionStage<String> ended() {
        return ended.minimalCompletionStage();
    }

    /// Whether a failed directory is known to contain the partition's log with the successor marker.
    boolean hasFailedSuccessor(TopicPartition partition) {
        return opened.values().stream()
                .anyMatch(directory -> isFailed(directory.path()) && directory.isSuccessor(partition));
    }

    boolean isFailed(Path path) {
        return failed.containsKey(path);
    }

    /// Returns the failed data and metadata directories, with the reasons.
    public Map<Path, String> failed() {
        return Map.copyOf(failed);
    }

    // --- accessors

    /// Returns the usable data directories.
    List<LogDirectory> online() {
        return dataPaths.stream()
                .filter(path -> !isFailed(path))
                .flatMap(path -> Optional.ofNullable(opened.get(path)).stream())
                .toList();
    }

    /// Returns the directory with the given path; empty if it is not online.
    Optional<LogDirectory> online(Path path) {
        return online().stream()
                .filter(directory -> directory.path().equals(path))
                .findFirst();
    }

    /// Returns [#online], plus the metadata directory if it is a separate one.
    List<LogDirectory> onlineWithMetadata() {
        var all = new ArrayList<>(online());
        if (!dataPaths.contains(metadataPath) && !isFailed(metadataPath)) {
            all.add(metadata());
        }
        return all;
    }

    LogDirectory metadata() {
        return Optional.ofNullable(opened.get(metadataPath)).orElseThrow();
    }

    /// Returns the disk space of each usable directory, including the metadata directory.
    public List<DiskSpace> spaces() {
        return onlineWithMetadata().stream()
                .map(directory -> space(directory.path()))
                .toList();
    }

    /// Returns the disk space of a directory, which must have been opened.
    public DiskSpace space(Path path) {
        return Objects.requireNonNull(spaces.get(path));
    }

    /// Returns the disk of a directory, which must have been opened.
    public Disk disk(Path path) {
        return opened(opened, path).disk();
    }

    /// Returns all data directories, including failed ones.
    public List<Path> dataPaths() {
        return dataPaths;
    }

    public String clusterId() {
        return clusterId;
    }

    /// Returns the ids of the usable data directories, for the broker registration.
    public List<Uuid> ids() {
        return ids(online().stream());
    }

    private static List<Uuid> ids(Stream<LogDirectory> directories) {
        return directories
                .flatMap(directory -> directory.metaProperties().stream())
                .map(MetaProperties::directoryId)
                .toList();
    }

    /// Sets the cordoned directories, which get no new partitions. By default there are none.
    ///
    /// @param names supplies the current paths as written in the settings, or `*` for all
    public void cordon(Supplier<List<String>> names) {
        cordoned = names;
    }

    public boolean isCordoned(Path path) {
        List<String> names = cordoned.get();
        Path absolute = path.toAbsolutePath().normalize();
        return names.contains("*")
                || names.stream()
                        .anyMatch(name ->
                                Path.of(name).toAbsolutePath().normalize().equals(absolute));
    }

    /// Returns the ids of the cordoned directories, for the controller.
    public List<Uuid> cordonedIds() {
        // Fast path, because every heartbeat calls this.
        return cordoned.get().isEmpty()
                ? List.of()
                : ids(online().stream().filter(directory -> isCordoned(directory.path())));
    }

    /// Returns the directory id of the metadata directory.
    public Uuid metadataId() {
        return metadata().metaProperties().map(MetaProperties::directoryId).orElse(Uuid.ZERO);
    }

    public Path metadataPath() {
        return metadataPath;
    }

    public Disk metadataDisk() {
        return metadata().disk();
    }

    // --- run markers

    /// Marks the directories as in use, and starts enforcing their reserves; called before any log changes.
    void begin() {
        for (LogDirectory directory : onlineWithMetadata()) {
            try {
                directory.begin();
                space(directory.path()).begin();
            } catch (DirectoryFaultException e) {
                fail(directory.path(), e);
            }
        }
    }

    /// Writes the running markers; called when the broker is registered and starts to write.
    public void markRunning(long brokerEpoch) {
        for (LogDirectory directory : online()) {
            try {
                directory.markRunning(brokerEpoch);
            } catch (DirectoryFaultException e) {
                // Without the marker, the next start assumes that records may have been lost.
                fail(directory.path(), e);
            }
        }
    }

    /// Returns the previous broker epoch if the logs contain everything that was acknowledged in it, because they
    /// were closed cleanly or only the process died; otherwise -1.
    public long formerBrokerEpoch() {
        long[] epochs = online().stream()
                .mapToLong(LogDirectory::formerBrokerEpoch)
                .distinct()
                .toArray();
        return epochs.length == 1 && failed.isEmpty() ? epochs[0] : -1;
    }

    @Override
    public void close() {
        for (LogDirectory directory : opened.values()) {
            try {
                directory.close();
            } catch (DirectoryFaultException e) {
                LOG.atWarn()
                        .addKeyValue("directory", directory.path())
                        .addKeyValue("error", e.getMessage())
                        .log("a log directory did not close well");
            }
        }
    }
}
