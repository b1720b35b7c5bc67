package io.highwater.broker.log.directory;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.TextChecksum;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/// Detects whether Apache Kafka has used a log directory since a journal was left in it. Apache Kafka ignores the
/// journal, and may have truncated or rewritten the segments that it refers to.
///
/// The file `.highwater_witness` identifies a journal whose broker has written the checkpoint files with checksums.
/// Apache Kafka rewrites them without a checksum: every five seconds, and whenever it truncates a log.
record ForeignUseCheck(Disk disk, Path directory, List<OffsetCheckpointFile> checkpoints) {
    private static final String FILE_NAME = ".highwater_witness";

    /// Writes the witness file before the journal's first entry. No fsync: without the file, a journal is replayed.
    void begin(long salt) {
        try {
            checkpoints.stream().filter(OffsetCheckpointFile::isForeign).forEach(one -> one.write(one.read()));
            disk.write(directory.resolve(FILE_NAME), TextChecksum.of(Long.toString(salt)));
        } catch (DiskFullException _) {
            disk.delete(directory.resolve(FILE_NAME));
        }
    }

    /// Returns the salt of a journal that must not be replayed because another program has used the directory.
    OptionalLong outdatedSalt() {
        var file = directory.resolve(FILE_NAME);
        if (!disk.exists(file)) {
            return OptionalLong.empty();
        }
        var salt = TextChecksum.read(disk, file).map(String::strip).filter(text -> text.matches("-?\\d{1,19}"));
        return salt.isPresent() && checkpoints.stream().anyMatch(OffsetCheckpointFile::isForeign)
                ? OptionalLong.of(new BigInteger(salt.get()).longValue())
                : OptionalLong.empty();
    }
}
