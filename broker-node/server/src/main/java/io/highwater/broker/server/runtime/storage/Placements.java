package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// The assignment of partitions to log directories.
///
/// Thread-safety: any thread. A multi-step change holds this object's monitor, so that no intermediate state is
/// visible.
final class Placements {
    private final LogDirectories directories;
    private final Map<TopicPartition, Placement> placed = new ConcurrentHashMap<>();
    /// The log directories that administrators requested for partitions that do not exist here yet.
    private final Map<TopicPartition, Path> preferred = new ConcurrentHashMap<>();
    /// The log directories whose entries have changed since their last fsync.
    private final Set<LogDirectory> unforced = ConcurrentHashMap.newKeySet();

    /// A partition's log directory.
    ///
    /// @param topicId distinguishes it from an older partition of that name; [Uuid#ZERO] if its directory has no id
    record Placement(LogDirectory directory, Uuid topicId) {}

    Placements(LogDirectories directories) {
        this.directories = directories;
    }

    Optional<Placement> of(TopicPartition partition) {
        return Optional.ofNullable(placed.get(partition));
    }

    boolean isIn(LogDirectory directory, TopicPartition partition) {
        Placement placement = placed.get(partition);
        return placement != null && placement.directory().equals(directory);
    }

    Set<TopicPartition> partitions() {
        return new HashSet<>(placed.keySet());
    }

    void forEach(BiConsumer<TopicPartition, Placement> visitor) {
        placed.forEach(visitor);
    }

    void put(TopicPartition partition, LogDirectory directory, Uuid topicId) {
        placed.put(partition, new Placement(directory, topicId));
    }

    Optional<Placement> remove(TopicPartition partition) {
        return Optional.ofNullable(placed.remove(partition));
    }

    // --- placing new partitions

    void prefer(TopicPartition partition, Path path) {
        preferred.put(partition, path);
    }

    /// Returns the preferred directory, or else the one with the fewest partitions. The fallback is a cordoned one
    /// only if all are cordoned, in which case an administrator has explicitly chosen this broker.
    LogDirectory choose(TopicPartition partition) {
        return Optional.ofNullable(preferred.remove(partition))
                .flatMap(directories::online)
                .orElseGet(this::emptiest);
    }

    private LogDirectory emptiest() {
        var counts = new HashMap<LogDirectory, Integer>();
        placed.values().forEach(placement -> counts.merge(placement.directory(), 1, Integer::sum));
        return directories.online().stream()
                .min(Comparator.comparing((LogDirectory directory) -> directories.isCordoned(directory.path()))
                        .thenComparingInt(directory -> counts.getOrDefault(directory, 0)))
                .orElseThrow(() -> new DirectoryOfflineException(LogManager.METADATA, directories.dataPaths()));
    }

    // --- directory entries

    /// Records that a partition directory was created, renamed or deleted.
    void renamed(LogDirectory directory) {
        unforced.add(directory);
    }

    /// Fsyncs the log directories whose entries have changed.
    void forceNames() {
        // Sorted, so that simulations are reproducible.
        for (LogDirectory directory : unforced.stream()
                .sorted(Comparator.comparing(LogDirectory::path))
                .toList()) {
            unforced.remove(directory);
            try {
                directory.force();
            } catch (DirectoryFaultException e) {
                directories.fail(directory.path(), e);
            }
        }
    }
}
