package io.highwater.broker.core.tier;

import io.netty.buffer.ByteBuf;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The list of one partition's segments in the object store. It is replaced as a whole, by a write that is conditional
/// on the revision that the writer last saw.
///
/// @param revision increases with each write; 0 while no manifest exists
/// @param leaderEpoch the leader epoch of the writer
/// @param startOffset the log start offset
/// @param discardedEnd the offset before which records were deleted from the store because tiering was disabled
/// @param segments the segments without gaps or overlaps, from the one that contains the start offset
/// @param abandoned segments that a restore or an unclean election has removed from the log. They are not served, but
///     may be the only copy, and so are kept until they expire.
public record Manifest(
        long revision,
        int leaderEpoch,
        long startOffset,
        long discardedEnd,
        List<RemoteLogSegmentMetadata> segments,
        List<RemoteLogSegmentMetadata> abandoned) {
    public static final Manifest NONE = new Manifest(0, -1, 0, 0, List.of(), List.of());

    public Manifest {
        segments = List.copyOf(segments);
        abandoned = List.copyOf(abandoned);
        long end = segments.isEmpty()
                ? startOffset
                : Math.min(startOffset, segments.getFirst().baseOffset());
        for (RemoteLogSegmentMetadata segment : segments) {
            if (segment.baseOffset() != end) {
                throw new IllegalArgumentException("%s does not follow offset %s".formatted(segment, end));
            }
            end = segment.endOffset();
        }
    }

    /// Returns the first offset that has yet to be uploaded.
    public long endOffset() {
        return segments.isEmpty() ? startOffset : segments.getLast().endOffset();
    }

    /// Whether the manifest has records beyond the end of the log.
    public boolean isAheadOf(TieredLog log) {
        return !segments.isEmpty() && endOffset() > log.nextOffset();
    }

    /// Returns the segment that contains the offset.
    public Optional<RemoteLogSegmentMetadata> find(long offset) {
        if (offset < startOffset || offset >= endOffset()) {
            return Optional.empty();
        }
        var wanted = new RemoteLogSegmentMetadata(offset, offset, 0, 0, 0, 0, 0);
        int found = Collections.binarySearch(
                segments, wanted, Comparator.comparingLong(RemoteLogSegmentMetadata::baseOffset));
        return Optional.of(segments.get(found >= 0 ? found : -found - 2));
    }

    /// Returns the offset up to which a replica may rely on the store. A segment counts only if the replica has all
    /// of it: otherwise, after winning an unclean election, it would have to abandon the whole segment.
    long safeEnd(TieredLog log) {
        long end = find(log.highWatermark())
                .map(RemoteLogSegmentMetadata::baseOffset)
                .orElse(Math.min(endOffset(), log.highWatermark()));
        return find(end - 1).filter(segment -> segment.fitsEpochsOf(log)).isPresent() ? end : 0;
    }

    public long sizeInBytes() {
        return segments.stream()
                .mapToLong(RemoteLogSegmentMetadata::sizeInBytes)
                .sum();
    }

    public static Manifest read(ByteBuf in) {
        return new Manifest(
                in.readLong(), in.readInt(), in.readLong(), in.readLong(), readSegments(in), readSegments(in));
    }

    private static List<RemoteLogSegmentMetadata> readSegments(ByteBuf in) {
        return IntStream.range(0, in.readInt())
                .mapToObj(_ -> RemoteLogSegmentMetadata.read(in))
                .toList();
    }

    /// Writes the components in declaration order. Each list starts with an int32 count.
    public void write(ByteBuf out) {
        out.writeLong(revision).writeInt(leaderEpoch).writeLong(startOffset).writeLong(discardedEnd);
        for (List<RemoteLogSegmentMetadata> list : List.of(segments, abandoned)) {
            out.writeInt(list.size());
            list.forEach(segment -> segment.write(out));
        }
    }
}
