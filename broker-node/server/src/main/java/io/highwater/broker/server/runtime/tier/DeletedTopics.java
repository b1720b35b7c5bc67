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

/// The topics whose deletion this node has read in the metadata log, until the store has nothing of them. A topic that
/// the metadata merely lacks may be younger than a backup. The list is a file, because the store may be down until a
/// snapshot has replaced those records.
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

    /// As [Archive#topic] names them.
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
