package io.highwater.broker.simulation;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.server.runtime.partition.Partition;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Checks the object store on each change: a deposed leader publishes nothing, published data is never retracted, and
/// every object that a manifest lists exists.
final class StoreWatch {
    private static final String MANIFEST = "manifest";
    private static final int ENVELOPE_BYTES = 6;

    private final Simulation simulation;
    private final Set<String> keys;

    /// The latest manifest, by folder.
    private final Map<String, Manifest> manifests = new HashMap<>();

    /// The highest end offset of any manifest, by folder.
    private final Map<String, Long> ends = new HashMap<>();

    private boolean mayDiverge;

    /// @param keys a live view of the store's keys
    StoreWatch(Simulation simulation, Set<String> keys) {
        this.simulation = simulation;
        this.keys = keys;
    }

    /// Permits manifests to regress, because disks have been restored or lost.
    void allowDivergence() {
        mayDiverge = true;
    }

    void written(String key, byte[] content) {
        if (!key.endsWith(MANIFEST)) {
            return;
        }
        Manifest now = Manifest.read(Unpooled.wrappedBuffer(content).skipBytes(ENVELOPE_BYTES));
        Manifest before = Objects.requireNonNullElse(manifests.put(folderOf(key), now), Manifest.NONE);
        ends.merge(folderOf(key), now.endOffset(), Math::max);
        if (now.leaderEpoch() < before.leaderEpoch()) {
            simulation.fail("the deposed leader of epoch %s has written %s".formatted(now.leaderEpoch(), key), null);
        }
        // Exempt a manifest without segments: with no records to compare, a leader does not adopt its start.
        boolean wentBack = !before.segments().isEmpty()
                && (now.endOffset() < before.endOffset() || now.startOffset() < before.startOffset());
        if ((wentBack || !now.abandoned().isEmpty()) && !mayDiverge) {
            simulation.fail("%s went back from %s to %s".formatted(key, before, now), null);
        }
        requireObjects(folderOf(key));
    }

    void deleted(String key) {
        requireObjects(folderOf(key));
    }

    long publishedEnd(Partition partition) {
        String folder = "topics/%s-%s/%s/"
                .formatted(
                        partition.id().topic(),
                        partition.topicId(),
                        partition.id().partition());
        return ends.getOrDefault(folder, 0L);
    }

    private void requireObjects(String folder) {
        for (RemoteLogSegmentMetadata segment :
                manifests.getOrDefault(folder, Manifest.NONE).segments()) {
            String name = folder + SegmentNames.name(segment.baseOffset(), "-" + segment.revision());
            if (!keys.containsAll(List.of(name + ".log", name + ".chunks", name + ".prehistory"))) {
                simulation.fail("%s is published and not in the store".formatted(name), null);
            }
        }
    }

    private static String folderOf(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }
}
