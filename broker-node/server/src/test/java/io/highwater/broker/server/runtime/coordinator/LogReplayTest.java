package io.highwater.broker.server.runtime.coordinator;

import static io.highwater.broker.server.TroubledDisk.FOR_EVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.segment.CorruptBatchException;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.TroubledDisk;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.StoredPartition;
import io.highwater.broker.server.runtime.shard.InlineBackground;
import io.highwater.broker.server.runtime.shard.ManualShard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A coordinator reads a log of three segments, and the second cannot be read.
class LogReplayTest {
    private final ManualShard shard = new ManualShard();
    private final TroubledDisk disk = new TroubledDisk();
    private final List<Long> replayed = new ArrayList<>();
    private Optional<String> stall = Optional.empty();
    private Partition partition;

    @BeforeEach
    void open(@TempDir Path directory) {
        partition = StoredPartition.open(disk, directory, shard);
        partition.stall().onChange(reason -> stall = reason);
    }

    @AfterEach
    void close() {
        partition.log().abandon();
    }

    @Test
    void itGoesOnWhereAReadFailedOnce() {
        disk.fail(1, LogReplayTest::isSecond, TroubledDisk::ioError);
        CompletableFuture<Void> loaded = load();
        assertThat(stall.orElseThrow()).contains("offset 1", "Input/output error");

        shard.runFor(100);

        assertThat(loaded).isCompleted();
        assertThat(replayed).containsExactly(0L, 1L, 2L);
        assertThat(stall).isEmpty();
    }

    @Test
    void aDiskThatGoesOnFailingTakesThePartitionOffline() {
        disk.fail(FOR_EVER, LogReplayTest::isSecond, TroubledDisk::ioError);
        CompletableFuture<Void> loaded = load();
        shard.runFor(3_099);
        assertThat(partition.isOffline()).isFalse();

        shard.runFor(60_000);

        assertThat(partition.isOffline()).isTrue();
        assertThat(disk.failures()).isEqualTo(6);
        assertThat(loaded).isNotDone();
        assertThat(stall).isEmpty();
    }

    @Test
    void damageIsReportedForRepairAndWaitedFor() {
        var isReported = new AtomicBoolean();
        partition.listeners().onDamage(() -> isReported.set(true));
        disk.fail(FOR_EVER, LogReplayTest::isSecond, file -> new CorruptBatchException(file, 0, "rotten"));
        CompletableFuture<Void> loaded = load();
        shard.runFor(60_000);
        assertThat(isReported).isTrue();
        assertThat(stall.orElseThrow()).contains("rotten");
        assertThat(disk.failures()).as("attempts in a minute").isEqualTo(12);

        disk.heal();
        shard.runFor(10_000);

        assertThat(loaded).isCompleted();
        assertThat(replayed).containsExactly(0L, 1L, 2L);
    }

    @Test
    void attemptsAndStallEndWithTheLeadership() {
        disk.fail(FOR_EVER, LogReplayTest::isSecond, TroubledDisk::ioError);
        load();

        partition.follow(2, 1);
        shard.runFor(60_000);

        assertThat(disk.failures()).isOne();
        assertThat(stall).isEmpty();
    }

    private CompletableFuture<Void> load() {
        var loaded = new CoordinatorLoader<>(partition, new InlineBackground(), RecordBatch::baseOffset, replayed::add)
                .run();
        shard.runAll();
        return loaded.toCompletableFuture();
    }

    private static boolean isSecond(Path file) {
        return file.toString().endsWith("01.log");
    }
}
