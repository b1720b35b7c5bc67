package io.highwater.broker.server.runtime.tier;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.store.StoreException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster's root in the object store: the id of the owning cluster, and the topics.
///
/// ```
/// cluster-id
/// topics/<topic>-<topic id>/<partition>/…     see RemoteLog
/// ```
///
/// Thread-safety: any thread. All methods except [#open] and [#close] block.
final class Archive {
    private static final String OWNER = "cluster-id";
    private static final String TOPICS = "topics/";

    private final ObjectStore store;
    private final byte[] clusterId;
    private final String notes;
    private final Supplier<LogFile> scratch;
    private final Map<String, Integer> openLogs = new ConcurrentHashMap<>();
    private volatile boolean isVerified;

    /// @param scratch opens a file for a download
    Archive(ObjectStore store, String clusterId, Uuid directoryId, Supplier<LogFile> scratch) {
        this.store = store;
        this.clusterId = clusterId.getBytes(UTF_8);
        this.notes = "nodes/" + directoryId + "/";
        this.scratch = scratch;
    }

    RemoteLog open(Partition partition) {
        openLogs.merge(topic(partition), 1, Integer::sum);
        return new RemoteLog(
                store, TOPICS + topic(partition) + "/" + partition.id().partition() + "/", scratch);
    }

    /// Releases a partition's remote log; no write for it may be in progress or follow.
    void close(Partition partition) {
        openLogs.computeIfPresent(topic(partition), (_, count) -> count == 1 ? null : count - 1);
    }

    /// Calls [#verify] unless it has already succeeded, which it must before anything is written.
    void requireVerified() {
        if (!isVerified) {
            verify();
        }
    }

    private static String topic(Partition partition) {
        return topic(partition.id().topic(), partition.topicId());
    }

    /// Returns the name of a topic's folder, shortened to fit a file name.
    static String topic(String name, Uuid id) {
        return "%.150s-%s".formatted(name, id);
    }

    /// @throws StoreException unless the store responds, belongs to this cluster, and supports conditional writes
    void verify() {
        Optional<ObjectStore.Stored> owner = store.get(OWNER).or(() -> {
            store.replace(OWNER, ObjectStore.ABSENT, clusterId);
            return store.get(OWNER);
        });
        if (owner.isEmpty() || !Arrays.equals(owner.get().content(), clusterId)) {
            isVerified = false;
            throw new StoreException(
                    "%s belongs to another cluster; give this one its own highwater.remote.s3.prefix or highwater.remote.directory"
                            .formatted(store));
        }
        String wrongVersion = '"' + "0".repeat(32) + '"';
        if (!isVerified
                && Stream.of(ObjectStore.ABSENT, wrongVersion)
                        .anyMatch(version ->
                                store.replace(OWNER, version, clusterId).isPresent())) {
            throw new StoreException(
                    "%s ignores If-Match or If-None-Match; use a store with conditional writes".formatted(store));
        }
        isVerified = true;
    }

    /// Returns the topic folders that contain records and are not in `known`.
    List<String> unknownTopics(Set<String> known) {
        return foldersBeside(TOPICS, known);
    }

    /// Returns the topic's partition folders that contain records and belong to none of its partitions.
    List<String> unknownPartitions(TopicImage topic) {
        return foldersBeside(
                TOPICS + topic(topic.name(), topic.id()) + "/",
                topic.partitions().stream()
                        .map(partition -> Integer.toString(partition.partition()))
                        .collect(Collectors.toSet()));
    }

    private List<String> foldersBeside(String parent, Set<String> known) {
        return store.folders(parent).stream()
                .filter(folder -> !known.contains(folder.substring(parent.length(), folder.length() - 1)))
                .filter(folder -> !store.list(folder, 1, key -> key.endsWith(SegmentNames.LOG))
                        .isEmpty())
                .sorted()
                .toList();
    }

    /// Deletes the objects of a topic, unless one of its remote logs is open.
    ///
    /// @return whether the purge is complete: only a pass that finds no objects ends it, which catches late writes
    boolean purge(String topic) {
        if (openLogs.containsKey(topic) || deleteAll(TOPICS + topic + "/") > 0) {
            return false;
        }
        // The last release before 1.0.0 wrote one such object for each topic of this node.
        store.delete(notes + topic);
        return true;
    }

    /// Deletes all objects in a folder, and returns their number.
    private long deleteAll(String folder) {
        long count = 0;
        List<String> portion;
        do {
            portion = store.list(folder, Sweep.PORTION, _ -> true);
            portion.forEach(store::delete);
            count += portion.size();
        } while (portion.size() == Sweep.PORTION);
        return count;
    }
}
