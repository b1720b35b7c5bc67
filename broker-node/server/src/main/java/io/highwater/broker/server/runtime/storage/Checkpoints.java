package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.protocol.TopicPartition;
import java.util.HashMap;
import java.util.Map;

/// The three checkpoint files of one log directory: recovery points, log start offsets and high watermarks.
final class Checkpoints {
    private final Map<TopicPartition, Long> recoveryPoints = new HashMap<>();
    private final Map<TopicPartition, Long> logStartOffsets = new HashMap<>();
    private final Map<TopicPartition, Long> highWatermarks = new HashMap<>();

    void put(TopicPartition partition, long recoveryPoint, long logStartOffset, long highWatermark) {
        recoveryPoints.put(partition, recoveryPoint);
        highWatermarks.put(partition, highWatermark);
        if (logStartOffset > 0) {
            logStartOffsets.put(partition, logStartOffset);
        }
    }

    void write(LogDirectory directory) {
        directory.recoveryPoints().write(recoveryPoints);
        directory.logStartOffsets().write(logStartOffsets);
        directory.highWatermarks().write(highWatermarks);
    }
}
