package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskEntry;
import io.highwater.broker.protocol.metadata.FeatureLevelRecord;
import io.highwater.broker.protocol.record.MalformedRecordException;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.record.RecordIterator;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// A read-only inspection of a metadata log directory before it is opened, so that a broker that cannot use the
/// directory leaves it unchanged.
final class MetadataPreview {
    private static final Pattern SEGMENT = Pattern.compile("\\d{20}\\.log");

    private final Map<String, Short> levels = new HashMap<>();
    private final Snapshots snapshots;
    private boolean hasMixedTimes;

    private MetadataPreview(Snapshots snapshots) {
        this.snapshots = snapshots;
    }

    /// Reads the latest snapshot and all segments. Blocking.
    static MetadataPreview of(Disk disk, Path directory) {
        var preview = new MetadataPreview(new Snapshots(disk, directory));
        preview.snapshots.newestFile().ifPresent(file -> preview.read(disk.readAll(file), 0));
        disk.list(directory).stream()
                .map(DiskEntry::name)
                .filter(name -> SEGMENT.matcher(name).matches())
                .sorted()
                .forEach(name -> preview.read(
                        disk.readAll(directory.resolve(name)),
                        preview.snapshots.newest().offset()));
        return preview;
    }

    /// @throws UnsupportedMetadataException if the cluster has finalized features that this release does not
    ///     support
    void requireSupported() {
        Features.obstacle(levels).ifPresent(obstacle -> {
            throw new UnsupportedMetadataException(obstacle);
        });
    }

    /// Whether a batch has records with different timestamps, as release 0.1 wrote them. Apache Kafka cannot read
    /// such a batch, so a snapshot must replace it.
    boolean hasMixedTimes() {
        return hasMixedTimes;
    }

    private void read(byte[] file, long fromOffset) {
        try {
            for (RecordBatch batch : RecordBatches.of(Unpooled.wrappedBuffer(file))) {
                if (!batch.isValidCrc()) {
                    return;
                }
                if (!batch.isControl() && batch.nextOffset() > fromOffset) {
                    read(batch);
                }
            }
        } catch (MalformedRecordException _) {
            // Opening the log reports the corruption.
        }
    }

    private void read(RecordBatch batch) {
        hasMixedTimes |= batch.baseTimestamp() != batch.maxTimestamp();
        for (var records = RecordIterator.of(batch); records.hasNext(); ) {
            var value = records.next().value();
            if (value != null
                    && MetadataRecordCodec.apiKey(value.duplicate()) == FeatureLevelRecord.API_KEY
                    && MetadataRecordCodec.read(value).message() instanceof FeatureLevelRecord feature) {
                levels.put(feature.name(), feature.featureLevel());
            }
        }
    }
}
