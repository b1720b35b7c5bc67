package io.highwater.broker.log.epoch;

import io.highwater.broker.log.store.CheckpointFile;
import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;

/// The file `leader-epoch-checkpoint`: a [CheckpointFile] with a line `epoch startOffset` for each epoch.
public final class LeaderEpochCheckpointFile {
    public static final String FILE_NAME = "leader-epoch-checkpoint";

    private LeaderEpochCheckpointFile() {}

    public static byte[] encode(LeaderEpochCache epochs) {
        return CheckpointFile.encode(IntStream.range(0, epochs.count())
                .mapToObj(index -> epochs.epochAt(index) + " " + epochs.startOffsetAt(index))
                .toList());
    }

    /// Reads the file in `directory`. If it is missing or corrupt, the cache is empty, and recovery rebuilds it
    /// from the batches that it reads.
    public static LeaderEpochCache read(Disk disk, Path directory) {
        var epochs = new LeaderEpochCache();
        CheckpointFile.read(
                        disk,
                        directory.resolve(FILE_NAME),
                        fields -> Map.entry(Integer.parseInt(fields[0]), Long.parseLong(fields[1])),
                        "only the leader epochs of batches that recovery reads are known")
                .forEach(entry -> epochs.assign(entry.getKey(), entry.getValue()));
        return epochs;
    }
}
