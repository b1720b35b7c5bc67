package io.highwater.broker.server.runtime.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.server.TroubledDisk;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.partition.StoredPartition;
import io.highwater.broker.server.runtime.shard.InlineBackground;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrubberTest {
    @Test
    void aSegmentThatCannotBeOpenedIsReportedAndTheRoundsGoOn(@TempDir Path directory) {
        var shard = new ManualShard();
        var shards = new Shards(List.of(shard));
        var disk = new TroubledDisk();
        Partition partition = StoredPartition.open(disk, directory, shard);
        var partitions = new Partitions(shards, 1, Usage.UNWATCHED, topic -> topic);
        partitions.add(partition);
        var metrics = new LogMetrics(new MetricRegistry());
        disk.fail(1, _ -> true, TroubledDisk::ioError);

        new Scrubber(shards, new InlineBackground(), partitions, metrics, _ -> {}, 1_000_000, 100).start();
        shard.runFor(150);

        assertThat(partition.isOffline()).isTrue();
        assertThat(shard.timers()).as("the next round").isOne();
        partition.log().abandon();
    }
}
