package io.highwater.broker.server.runtime.tier;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A cluster's place in the object store: whose it is, and which topics lie there.
///
/// ```
/// cluster-id
/// nodes/<directory id>/<topic>-<topic id>     this node has had a replica of the topic
/// topics/<topic>-<topic id>/<partition>/…     see RemoteLog
/// ```
///
/// A node deletes only topics that it once knew and that its metadata has lost. One that it merely does not know may
/// be new, or belong to a cluster that was given the same id.
///
/// Thread-safety: any thread. All but [#open] and [#close] block.
final class Archive {
    private static final String OWNER = "cluster-id";
    private static final String TOPICS = "topics/";
    private static final Pattern TOPIC = Pattern.compile("[^/]+-([\\w-]{22})");

    private final ObjectStore store;
    private final byte[] clusterId;
    private final String notes;
    private final Supplier<LogFile> scratch;
    private final Set<String> noted = ConcurrentHashMap.newKeySet();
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

    /// Nothing is being written for the partition, or will be.
    void close(Partition partition) {
        openLogs.computeIfPresent(topic(partition), (_, count) -> count == 1 ? null : count - 1);
    }

    /// Must have succeeded before anything is written for the partition.
    void register(Partition partition) {
        if (!isVerified) {
            verify();
        }
        String topic = topic(partition);
        if (!noted.contains(topic)) {
            store.put(notes + topic, ObjectStore.Content.of(clusterId));
            noted.add(topic);
        }
    }

    /// Short enough for the name of a file.
    private static String topic(Partition partition) {
        return "%.150s-%s".formatted(partition.id().topic(), partition.topicId());
    }

    /// @throws StoreException unless the store answers, belongs to this cluster, and honours conditions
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

    /// Deletes the objects of deleted topics. A note goes only when a later call finds nothing, which catches late
    /// writes.
    void purge(Predicate<Uuid> exists) {
        for (String note : store.list(notes)) {
            String topic = note.substring(notes.length());
            Matcher name = TOPIC.matcher(topic);
            if (name.matches() && !openLogs.containsKey(topic) && !exists.test(Uuid.parse(name.group(1)))) {
                if (deleteAll(TOPICS + topic + "/") == 0) {
                    store.delete(note);
                }
                noted.remove(topic);
            }
        }
    }

    /// Returns how many objects there were.
    private long deleteAll(String folder) {
        long count = 0;
        List<String> portion;
        do {
            portion = store.list(folder, RemoteLog.SWEPT_AT_ONCE, _ -> true);
            portion.forEach(store::delete);
            count += portion.size();
        } while (portion.size() == RemoteLog.SWEPT_AT_ONCE);
        return count;
    }
}
