package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.log.store.CheckpointFile;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The topics whose deletion this node has read in the metadata log, kept until their objects are deleted. Absence from
/// the metadata is no proof of deletion: a topic may be newer than a restored backup. The list is stored in a file,
/// because the object store may be down until a snapshot has replaced the deletion records.
///
/// Thread-safety: any thread. All methods block.
final class DeletedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    private final Disk disk;
    private final Path file;
    private final Set<String> topics = new ConcurrentSkipListSet<>();
    private final ReentrantLock writing = new ReentrantLock();

    DeletedTopics(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve("deleted-tiered-topics");
        topics.addAll(CheckpointFile.read(disk, file, fields -> fields[0], "the store keeps these topics"));
    }

    /// Returns the topics, named as by [Archive#topic].
    List<String> all() {
        return List.copyOf(topics);
    }

    void add(List<String> deleted) {
        if (topics.addAll(deleted)) {
            write();
        }
    }

    void remove(List<String> purged) {
        if (topics.removeAll(purged)) {
            write();
        }
    }

    private void write() {
        writing.lock();
        try {
            disk.replace(file, CheckpointFile.encode(all()));
        } catch (DirectoryFaultException e) {
            LOG.warn("cannot write {}, so a restart may leave deleted topics in the store: {}", file, e.getMessage());
        } finally {
            writing.unlock();
        }
    }
}
