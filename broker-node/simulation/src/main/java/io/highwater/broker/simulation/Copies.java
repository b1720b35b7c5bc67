package io.highwater.broker.simulation;

import io.highwater.broker.log.FetchResult;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.directory.HostedPartition;
import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.SimulatedDisk;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.simulation.History.Value;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Finds the records on disks and in the object store directly, without a broker.
final class Copies {
    private static final LogConfig CONFIG = LogConfig.of(Map.of());

    private Copies() {}

    /// A record's offset and value. Values are unique.
    record Copy(long offset, Value value) {}

    /// Returns the records that the node would find at startup, without modifying its disk.
    static Set<Copy> on(SimulatedNode node) {
        SimulatedDisk disk = node.disk().copy();
        var found = new HashSet<Copy>();
        for (Path path : node.logDirectories()) {
            LogDirectory directory = LogDirectory.open(disk, path);
            for (HostedPartition hosted : directory.content().partitions()) {
                read(
                        PartitionLog.open(
                                directory.disk(),
                                hosted.path(),
                                hosted.partition(),
                                CONFIG,
                                hosted.state(),
                                0,
                                _ -> {}),
                        found);
            }
        }
        return found;
    }

    /// Returns all records in the store, whether or not a manifest lists their segment.
    static Set<Copy> in(SimulatedStore store) {
        var found = new HashSet<Copy>();
        store.objects().forEach((key, object) -> {
            if (key.endsWith(SegmentNames.LOG)) {
                read(Unpooled.wrappedBuffer(object.content()), found);
            }
        });
        return found;
    }

    private static void read(PartitionLog log, Set<Copy> found) {
        long offset = log.localStartOffset();
        while (log.read(offset, Integer.MAX_VALUE, true, Long.MAX_VALUE)
                instanceof FetchResult.FetchData(FileRecords records)) {
            ByteBuf bytes = Unpooled.buffer(records.sizeInBytes());
            records.readInto(bytes);
            records.release();
            offset = read(bytes, found);
        }
    }

    /// Adds the batches' records to `found`, and returns the offset after the last batch.
    private static long read(ByteBuf batches, Set<Copy> found) {
        long next = Long.MAX_VALUE;
        for (RecordBatch batch : RecordBatches.of(batches)) {
            batch.records()
                    .forEachRemaining(record -> found.add(new Copy(
                            record.offset(), Value.parse(Payloads.text(Objects.requireNonNull(record.value()))))));
            next = batch.nextOffset();
        }
        return next;
    }
}
