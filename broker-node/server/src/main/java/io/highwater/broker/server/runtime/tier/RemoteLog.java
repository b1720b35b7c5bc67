package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.core.tier.RemoteSegment;
import io.highwater.broker.log.SegmentRange;
import io.highwater.broker.log.producer.Prehistory;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.store.StoreException;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The objects of one partition.
///
/// ```
/// manifest
/// <base offset>-<revision>.log          the batches, as on the disk
/// <base offset>-<revision>.chunks       a RemoteIndex
/// <base offset>-<revision>.prehistory   for a replica that begins behind them
/// ```
///
/// Thread-safety: any thread. All but [#key] block, and may throw [StoreException].
///
/// @param scratch opens a file for a download
record RemoteLog(ObjectStore store, String folder, Supplier<LogFile> scratch) {
    static final int SWEPT_AT_ONCE = 300;

    private static final String MANIFEST = "manifest";
    private static final String INDEX = ".chunks";
    private static final Pattern SEGMENT = Pattern.compile("(.*/(\\d{20})-(\\d{1,18}))\\.[^/]*");

    /// @param version the store's
    record Versioned(Manifest manifest, String version) {}

    Versioned load() {
        return store.get(folder + MANIFEST)
                .map(stored -> new Versioned(
                        Envelope.open(stored.content())
                                .map(Manifest::read)
                                .orElseThrow(() -> new DamagedObjectException(
                                        "%s in %s is damaged; restore it, or delete its folder to give up the history"
                                                .formatted(folder + MANIFEST, store))),
                        stored.version()))
                .orElse(new Versioned(Manifest.NONE, ObjectStore.ABSENT));
    }

    Versioned publish(Manifest manifest, String replacedVersion) {
        return store.replace(folder + MANIFEST, replacedVersion, Envelope.seal(manifest::write))
                .map(version -> new Versioned(manifest, version))
                .orElseThrow(() -> new StoreException(
                        "another node writes the manifest; if this lasts, give copies of this cluster a prefix"
                                + " of their own"));
    }

    RemoteSegment upload(SegmentRange range, long revision, long nowMs) {
        RemoteIndex index = RemoteIndex.of(range);
        long max = index.maxTimestamp();
        // As on the disk: a timestamp in the future would keep the segment for ever.
        long newestMs = max < 0 || max > nowMs ? range.lastAppendMs() : max;
        int size = range.records().sizeInBytes();
        var segment = new RemoteSegment(
                range.baseOffset(), range.endOffset(), revision, range.lastEpoch(), size, max, newestMs);
        // The small ones first: a store that refuses a large body may close the connection without saying why.
        store.put(key(segment) + INDEX, ObjectStore.Content.of(Envelope.seal(index::write)));
        store.put(
                key(segment) + Prehistory.SUFFIX,
                ObjectStore.Content.of(range.prehistory().toBytes()));
        store.put(key(segment) + SegmentNames.LOG, new ObjectStore.Content(size, range.records()::stream));
        return segment;
    }

    /// One portion of a [TierStep.Sweep], so that uploads need not wait for all of it. Returns whether it was the
    /// last.
    boolean sweep(Manifest manifest) {
        Set<String> abandoned = manifest.abandoned().stream().map(this::key).collect(Collectors.toSet());
        List<String> garbage = store.list(folder, SWEPT_AT_ONCE, key -> {
            Matcher name = SEGMENT.matcher(key);
            if (!name.matches() || Long.parseLong(name.group(3)) >= manifest.revision()) {
                return false;
            }
            long offset = Math.max(manifest.startOffset(), Long.parseLong(name.group(2)));
            return !abandoned.contains(name.group(1))
                    && manifest.find(offset)
                            .map(this::key)
                            .filter(name.group(1)::equals)
                            .isEmpty();
        });
        garbage.forEach(store::delete);
        return garbage.size() < SWEPT_AT_ONCE;
    }

    Prehistory prehistory(RemoteSegment segment) {
        return store.get(key(segment) + Prehistory.SUFFIX)
                .flatMap(stored -> Prehistory.of(stored.content()))
                .filter(prehistory -> prehistory.offset() == segment.endOffset())
                .orElseThrow(() -> new DamagedObjectException(
                        "%s in %s is damaged or missing; restore it, or wait for the next upload"
                                .formatted(key(segment) + Prehistory.SUFFIX, store)));
    }

    RemoteIndex index(RemoteSegment segment) {
        return store.get(key(segment) + INDEX)
                .flatMap(stored -> Envelope.open(stored.content()))
                .map(RemoteIndex::read)
                .filter(index -> index.entries().getLast().endOffset() == segment.endOffset())
                .orElseThrow(() -> damaged(key(segment) + INDEX, segment.endOffset()));
    }

    /// The caller closes the chunk.
    Chunk download(RemoteSegment segment, RemoteIndex index, RemoteIndex.Entry entry) {
        String key = key(segment) + SegmentNames.LOG;
        LogFile file = scratch.get();
        FileRecords records = FileRecords.owning(file, entry.size());
        try {
            boolean isWhole = store.read(
                    key,
                    entry.position(),
                    entry.size(),
                    (piece, position) -> file.write(Unpooled.wrappedBuffer(piece), position));
            if (!isWhole || RemoteIndex.checksum(records) != entry.checksum()) {
                throw damaged(key, entry.endOffset());
            }
            return Chunk.of(index, entry, records);
        } finally {
            records.release();
        }
    }

    /// How the keys of its objects begin.
    String key(RemoteSegment segment) {
        return folder + SegmentNames.name(segment.baseOffset(), "-" + segment.revision());
    }

    private DamagedObjectException damaged(String key, long endOffset) {
        return new DamagedObjectException(
                "%s in %s is damaged or missing; restore it, or let its readers go on at offset %s"
                        .formatted(key, store, endOffset));
    }
}
