package io.highwater.broker.log.epoch;

import io.highwater.broker.log.store.CheckpointText;
import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;

/// The file `leader-epoch-checkpoint`: a [CheckpointText] with a line `epoch startOffset` for each epoch.
public final class EpochCheckpoint {
    /// Name of the file in a partition's directory.
    public static final String FILE_NAME = "leader-epoch-checkpoint";

    private EpochCheckpoint() {}

    /// The content of the file for `epochs` as they are now.
    public static byte[] encode(LeaderEpochs epochs) {
        return CheckpointText.encode(IntStream.range(0, epochs.count())
                .mapToObj(index -> epochs.epochAt(index) + " " + epochs.startOffsetAt(index))
                .toList());
    }

    /// Reads the file in `directory`. A file that is missing or damaged gives no epochs: recovery finds them again in
    /// the batches.
    public static LeaderEpochs read(Disk disk, Path directory) {
        var epochs = new LeaderEpochs();
        CheckpointText.read(
                        disk,
                        directory.resolve(FILE_NAME),
                        fields -> Map.entry(Integer.parseInt(fields[0]), Long.parseLong(fields[1])),
                        "only the leader epochs of batches that recovery reads are known")
                .forEach(entry -> epochs.assign(entry.getKey(), entry.getValue()));
        return epochs;
    }
}
