package io.highwater.broker.log.directory;

import io.highwater.broker.log.store.CheckpointFile;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.TextChecksum;
import io.highwater.broker.protocol.TopicPartition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A [CheckpointFile] that holds one offset per partition, in lines of the form `topic partition offset`. The file is
/// always replaced as a whole.
///
/// Thread-safety: any thread may read and write; one instance per file.
public final class OffsetCheckpointFile {
    private final Disk disk;
    private final Path file;
    /// The cached contents of the file; null until it is first read or written.
    private @Nullable Map<TopicPartition, Long> content;

    OffsetCheckpointFile(Disk disk, Path file) {
        this.disk = disk;
        this.file = file;
    }

    /// Replaces the file, and blocks until the new content is durable.
    public synchronized void write(Map<TopicPartition, Long> offsets) {
        var lines = new ArrayList<String>(offsets.size());
        offsets.forEach(
                (partition, offset) -> lines.add(partition.topic() + " " + partition.partition() + " " + offset));
        disk.replace(file, CheckpointFile.encode(lines));
        content = Map.copyOf(offsets);
    }

    /// Replaces one partition's offset. Blocks like [#write].
    public synchronized void put(TopicPartition partition, long offset) {
        var offsets = new HashMap<>(content == null ? read() : content);
        offsets.put(partition, offset);
        write(offsets);
    }

    /// Returns a partition's offset, or 0 if it has no entry.
    public synchronized long offset(TopicPartition partition) {
        var known = content == null ? read() : content;
        return known.getOrDefault(partition, 0L);
    }

    /// Removes a partition's entry, so that it does not apply to a new one of that name. Blocks if there is an
    /// entry.
    synchronized void forget(TopicPartition partition) {
        var known = content == null ? read() : content;
        if (known.containsKey(partition)) {
            var rest = new HashMap<>(known);
            rest.remove(partition);
            write(rest);
        }
    }

    /// Removes all entries by deleting the file, which also works on a full disk. Blocks if the file exists.
    synchronized void delete() {
        if (disk.exists(file)) {
            disk.delete(file);
            disk.forceDirectory(Objects.requireNonNull(file.getParent()));
        }
        content = Map.of();
    }

    /// Whether the file has entries but no checksum: it was written by another program or an earlier release.
    boolean isForeign() {
        if (!disk.exists(file)) {
            return false;
        }
        var bytes = disk.readAll(file);
        return bytes.length > CheckpointFile.encode(List.of()).length && !TextChecksum.isOn(bytes);
    }

    /// Reads the offsets. Returns an empty map if the file is missing or corrupt.
    synchronized Map<TopicPartition, Long> read() {
        var found = new HashMap<TopicPartition, Long>();
        CheckpointFile.read(
                        disk,
                        file,
                        fields -> Map.entry(
                                new TopicPartition(fields[0], Integer.parseInt(fields[1])), Long.parseLong(fields[2])),
                        "its offsets are found again, but records that were deleted on request may come back")
                .forEach(entry -> found.put(entry.getKey(), entry.getValue()));
        content = found;
        return found;
    }
}
