package io.highwater.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.recovery.RecoveryEvent;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.SimulatedDisk;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Test fixture with one log on a simulated disk, and a clock.
final class LogFixture {
    static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    static final Path DIRECTORY = Path.of("/data/orders-0");

    final SimulatedDisk disk = new SimulatedDisk();
    final List<RecoveryEvent> events = new ArrayList<>();
    final Map<String, String> settings = new HashMap<>();
    final List<Path> reported = new ArrayList<>();
    long nowMs = 1_000;

    private final Disk reporting = new ForwardingDisk(disk) {
        @Override
        public void reportDamage(Path file, String finding) {
            reported.add(file);
        }
    };

    LogFixture with(String key, Object value) {
        settings.put(key, String.valueOf(value));
        return this;
    }

    PartitionLog open(LogState state) {
        events.clear();
        disk.setTime(nowMs);
        return PartitionLog.open(reporting, DIRECTORY, PARTITION, LogConfig.of(settings), state, nowMs, events::add);
    }

    PartitionLog open() {
        return open(LogState.NEW);
    }

    AppendResult append(PartitionLog log, ByteBuf batch) {
        disk.setTime(nowMs);
        return log.append(batch, 0, AppendOrigin.CLIENT, nowMs);
    }

    AppendResult append(PartitionLog log, String... values) {
        return append(log, Batches.of(nowMs, values));
    }

    /// Opens a log and appends one batch for each given leader epoch.
    PartitionLog openWithEpochs(int... epochs) {
        var log = open();
        for (int epoch : epochs) {
            log.append(Batches.of(nowMs, "v0"), epoch, AppendOrigin.CLIENT, nowMs);
        }
        flush(log);
        return log;
    }

    /// Flips bits in the leader epoch of a batch in the first segment, whose batches must be of equal size.
    void flipEpoch(int batch, int bits) {
        var bytes = disk.readAll(file(0, ".log"));
        var segment = Unpooled.wrappedBuffer(bytes);
        var hit = new RecordBatch(segment, batch * new RecordBatch(segment, 0).sizeInBytes());
        hit.setLeaderEpoch(hit.partitionLeaderEpoch() ^ bits);
        disk.tamper(file(0, ".log"), bytes);
    }

    /// Asserts that neither recovery nor a scrub reports a damaged segment.
    void scrubFindsNothing(PartitionLog log) {
        assertThat(reported)
                .as("what recovery has reported")
                .noneMatch(file -> file.toString().endsWith(".log"));
        reported.clear();
        log.scrubber().verify();
        assertThat(reported).as("what a scrub reports").isEmpty();
    }

    static void flush(PartitionLog log) {
        log.prepareFlush().ifPresent(task -> {
            task.run();
            log.flushed(task);
        });
    }

    Path file(long offset, String suffix) {
        return DIRECTORY.resolve(String.format(Locale.ROOT, "%020d%s", offset, suffix));
    }
}
