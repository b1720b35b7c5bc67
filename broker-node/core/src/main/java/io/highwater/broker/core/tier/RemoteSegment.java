package io.highwater.broker.core.tier;

import io.netty.buffer.ByteBuf;

/// A range of a log in the object store.
///
/// @param endOffset    where the next one begins
/// @param revision     of the manifest when it was uploaded. Only the next revision can publish it.
/// @param lastEpoch    the leader epoch of its last record
/// @param maxTimestamp -1 when no record has one
/// @param newestMs     from when retention counts its age
public record RemoteSegment(
        long baseOffset,
        long endOffset,
        long revision,
        int lastEpoch,
        int sizeInBytes,
        long maxTimestamp,
        long newestMs) {
    static RemoteSegment read(ByteBuf in) {
        return new RemoteSegment(
                in.readLong(), in.readLong(), in.readLong(), in.readInt(), in.readInt(), in.readLong(), in.readLong());
    }

    void write(ByteBuf out) {
        out.writeLong(baseOffset)
                .writeLong(endOffset)
                .writeLong(revision)
                .writeInt(lastEpoch)
                .writeInt(sizeInBytes)
                .writeLong(maxTimestamp)
                .writeLong(newestMs);
    }

    /// Whether its records, and so all before them, are those of this log. Only an unclean election makes them differ.
    public boolean belongsTo(TieredLog log) {
        int epoch = log.epochOf(endOffset - 1);
        return endOffset <= log.nextOffset() && (epoch == lastEpoch || epoch < 0 || lastEpoch < 0);
    }
}
