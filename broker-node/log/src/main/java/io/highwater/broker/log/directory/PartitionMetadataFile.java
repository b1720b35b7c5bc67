package io.highwater.broker.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;

/// The file `partition.metadata` in a partition's directory. It holds the topic id, so that a topic that was deleted
/// and recreated under the same name is not mistaken for the old one.
final class PartitionMetadataFile {
    static final String FILE_NAME = "partition.metadata";

    private static final String TOPIC_ID = "topic_id: ";

    private PartitionMetadataFile() {}

    /// Writes the file without an fsync: a torn file counts as missing, and the partition then opens for any topic
    /// id. Nothing may follow the id, not even a checksum, or a torn file could hold a complete but wrong id.
    static void write(Disk disk, Path directory, Uuid topicId) {
        disk.write(directory.resolve(FILE_NAME), ("version: 0\n" + TOPIC_ID + topicId).getBytes(UTF_8));
    }

    /// Reads the topic id. Returns [Uuid#ZERO] if the file is missing or cannot be parsed.
    static Uuid read(Disk disk, Path directory) {
        var file = directory.resolve(FILE_NAME);
        if (!disk.exists(file)) {
            return Uuid.ZERO;
        }
        var text = new String(disk.readAll(file), UTF_8);
        var topicId = decode(text);
        if (topicId.equals(Uuid.ZERO) && !text.isEmpty()) {
            disk.reportDamage(file, "the file has no valid topic id; the folder is assigned to a topic by its name");
        }
        return topicId;
    }

    private static Uuid decode(String text) {
        var start = text.indexOf(TOPIC_ID);
        var end = text.indexOf('\n', start);
        try {
            return start < 0
                    ? Uuid.ZERO
                    : Uuid.parse(text.substring(start + TOPIC_ID.length(), end < 0 ? text.length() : end)
                            .strip());
        } catch (IllegalArgumentException _) {
            return Uuid.ZERO;
        }
    }
}
