package io.highwater.broker.core.tier;

import io.netty.buffer.ByteBuf;

/// The metadata of one log segment in the object store.
///
/// @param endOffset the base offset of the next segment
/// @param revision the manifest's revision at the time of the upload; only the next revision can publish the segment
/// @param lastEpoch the leader epoch of the last record
/// @param maxTimestamp the largest record timestamp, -1 if no record has one
/// @param newestMs the time from which retention measures the segment's age
public record RemoteLogSegmentMetadata(
        long baseOffset,
        long endOffset,
        long revision,
        int lastEpoch,
        int sizeInBytes,
        long maxTimestamp,
        long newestMs) {
    static RemoteLogSegmentMetadata read(ByteBuf in) {
        return new RemoteLogSegmentMetadata(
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

    /// Whether this segment holds the log's records from before the local start offset. Leader epochs alone do not
    /// prove that, because they repeat after a restore. A segment that was uploaded after those records had left
    /// the disk belongs to another log.
    public boolean hasColdRecordsOf(TieredLog log) {
        return revision < log.coldRevision() && fitsEpochsOf(log);
    }

    /// Returns false if the log has a different leader epoch at the segment's last offset.
    boolean fitsEpochsOf(TieredLog log) {
        int epoch = log.epochOf(endOffset - 1);
        return endOffset > log.nextOffset() || epoch == lastEpoch || epoch < 0 || lastEpoch < 0;
    }
}
