package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.LogState;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.runtime.shard.InlineBackground;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.file.Path;
import java.util.Map;

/// Opens a stored partition as at startup: three segments with one record each, none of which has been read yet.
public final class StoredPartition {
    private static final TopicPartition ID = new TopicPartition("stored", 0);
    private static final LogConfig CONFIG =
            LogConfig.of(Map.of("internal.segment.bytes", "100", "flush.mode", "group-commit"));

    private StoredPartition() {}

    public static Partition open(Disk disk, Path directory, Shard shard) {
        return open(disk, directory, shard, new Uuid(0, 7));
    }

    public static Partition open(Disk disk, Path directory, Shard shard, Uuid topicId) {
        PartitionLog log = PartitionLog.open(disk, directory, ID, CONFIG, LogState.NEW, 0, _ -> {});
        for (int offset = 0; offset < 3; offset++) {
            var batch = new RecordBatchBuilder(Compression.NONE)
                    .append(0, null, new byte[1])
                    .build(UnpooledByteBufAllocator.DEFAULT);
            log.append(batch, 0, AppendOrigin.INTERNAL, 0);
        }
        log.close();
        log = PartitionLog.open(disk, directory, ID, CONFIG, new LogState(0, 3, true), 0, _ -> {});
        var background = new InlineBackground();
        var metrics = new LogMetrics(new MetricRegistry());
        return new Partition(topicId, log, 3, shard, background, new Flushes(background, metrics), metrics);
    }
}
