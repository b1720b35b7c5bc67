package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import io.highwater.broker.core.tier.SweepResult;
import io.highwater.broker.core.tier.TieredLog;
import io.highwater.broker.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One bounded batch of a [TierStep.Sweep], so that uploads need not wait for the whole sweep.
///
/// An object that the manifest does not list is left over from a deletion or an interrupted upload. After a restore of
/// the disks or the manifest, it may also be the only copy. It is therefore deleted only if it lies before the log
/// start offset, or if a published segment contains its records.
///
/// Thread-safety: created on the partition's shard, and run once on another thread.
final class Sweep {
    static final int PORTION = 300;

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final Pattern OBJECT = Pattern.compile("(.*/00(\\d{18})-(\\d{1,18}))\\.[^/]*");

    private final RemoteLog remote;
    private final Manifest manifest;
    private final long deletedBefore;
    private final long logEnd;
    private final long nowMs;
    private final List<RemoteLogSegmentMetadata> strays = new ArrayList<>();
    private boolean awaitsUpload;

    /// The common key prefix of a segment's objects, with its base offset and revision.
    private record Name(String key, long baseOffset, long revision) {
        static Optional<Name> of(String object) {
            return Optional.of(OBJECT.matcher(object))
                    .filter(Matcher::matches)
                    .map(parts ->
                            new Name(parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3))));
        }
    }

    Sweep(RemoteLog remote, Manifest manifest, TieredLog log, long nowMs) {
        this.remote = remote;
        this.manifest = manifest;
        this.deletedBefore = log.policy().enabled() ? manifest.startOffset() : Long.MAX_VALUE;
        this.logEnd = log.nextOffset();
        this.nowMs = nowMs;
    }

    /// Deletes one batch of unlisted objects. Blocking.
    SweepResult run() {
        Set<String> abandoned = manifest.abandoned().stream().map(remote::key).collect(Collectors.toSet());
        List<String> objects = remote.store()
                .list(
                        remote.folder(),
                        PORTION,
                        object -> Name.of(object)
                                .filter(name -> !abandoned.contains(name.key) && isDue(name))
                                .isPresent());
        List<Name> garbage = objects.stream()
                .flatMap(object -> Name.of(object).stream())
                .distinct()
                .filter(this::isGarbage)
                .toList();
        for (Name name : garbage) {
            remote.delete(name.key);
            objects.stream()
                    .filter(object -> object.startsWith(name.key + ".") && object.endsWith(".tmp"))
                    .forEach(remote.store()::delete);
        }
        return new SweepResult(
                strays, objects.size() < PORTION || (garbage.isEmpty() && strays.isEmpty()), awaitsUpload);
    }

    private boolean isDue(Name name) {
        boolean isPublished = manifest.find(Math.max(manifest.startOffset(), name.baseOffset))
                .filter(segment -> remote.key(segment).equals(name.key))
                .isPresent();
        return name.revision < manifest.revision()
                && !isPublished
                && (name.baseOffset < deletedBefore || canCompare(name.baseOffset));
    }

    /// Whether the offset can be compared; false while it is in the local log but not yet uploaded.
    private boolean canCompare(long offset) {
        boolean isPending = offset >= manifest.endOffset() && offset < logEnd;
        awaitsUpload |= isPending;
        return !isPending;
    }

    private boolean isGarbage(Name name) {
        Optional<RemoteLogSegmentMetadata> segment = remote.index(name.key).map(index -> segment(name, index));
        long lastOffset = segment.map(known -> known.endOffset() - 1).orElse(name.baseOffset);
        if (lastOffset < deletedBefore || !remote.exists(name.key)) {
            return true;
        }
        try {
            return isDuplicate(
                    segment.orElseThrow(() -> new DamagedObjectException("its index is damaged or missing")));
        } catch (DamagedObjectException e) {
            LOG.warn(
                    "{}.log is not in the manifest, and is kept because it cannot be compared: {}",
                    name.key,
                    e.getMessage());
            return false;
        }
    }

    private RemoteLogSegmentMetadata segment(Name name, RemoteIndex index) {
        RemoteIndex.Entry last = index.entries().getLast();
        return new RemoteLogSegmentMetadata(
                name.baseOffset,
                last.endOffset(),
                name.revision,
                RecordBatch.NO_LEADER_EPOCH,
                last.position() + last.size(),
                index.maxTimestamp(),
                nowMs);
    }

    private boolean isDuplicate(RemoteLogSegmentMetadata segment) {
        long last = segment.endOffset() - 1;
        if (!canCompare(last)) {
            return false;
        }
        boolean isDuplicate = manifest.find(last)
                .filter(published -> remote.batchAt(segment, last)
                        .map(batch -> remote.has(published, batch))
                        .orElse(true))
                .isPresent();
        if (!isDuplicate) {
            strays.add(segment);
        }
        return isDuplicate;
    }
}
