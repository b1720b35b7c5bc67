package io.highwater.broker.server.runtime.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.runtime.cluster.OfflinePartitions;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.shard.InlineBackground;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that a partition that fails to open is marked offline, whatever the cause.
class PartitionOpenerTest {
    private static final TopicPartition ID = new TopicPartition("orders", 0);

    private final OfflinePartitions offline = new OfflinePartitions();

    @TempDir
    private Path directory;

    @Test
    void oneWithSettingsThatMakeNoSenseHere() {
        open(Map.of("compression.type", "of a later version"));

        assertThat(offline.lost()).containsExactly(ID);
    }

    @Test
    void oneThatCannotTakeItsRole() {
        open(Map.of());

        assertThat(offline.lost()).containsExactly(ID);
    }

    private void open(Map<String, String> settings) {
        var shard = new ManualShard();
        var shards = new Shards(List.of(shard));
        try (LogManager storage = LogManager.open(
                new SystemDisk(),
                JournalSettings.OFF,
                0,
                List.of(directory),
                directory,
                1,
                "",
                () -> "cluster",
                new SecureRandom())) {
            new PartitionOpener(
                            shards,
                            new InlineBackground(),
                            storage,
                            new Partitions(shards, 1, Usage.UNWATCHED, topic -> topic),
                            offline,
                            new LogMetrics(new MetricRegistry()),
                            new WithoutRoles())
                    .open(List.of(ID), new PartitionOpener.Request(new Uuid(0, 7), settings, true));
            shard.runAll();
        }
    }

    private static final class WithoutRoles implements PartitionOpener.Listener {
        @Override
        public void opened(Partition partition) {
            partition.log().abandon();
            throw new IllegalStateException("no role");
        }

        @Override
        public void failed(Partition partition) {}

        @Override
        public void damaged(TopicPartition partition) {}

        @Override
        public void cut() {}
    }
}
