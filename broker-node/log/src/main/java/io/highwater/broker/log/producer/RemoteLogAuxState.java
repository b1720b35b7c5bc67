package io.highwater.broker.log.producer;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.log.segment.SegmentNames;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.record.Crc32C;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/// The leader epochs and producer state of the records before an offset, which a log needs when those records are only
/// in the object store. Transactions that began there are completed, so none counts as open.
///
/// The state is written durably to `<offset>.prehistory` before the local segments are deleted. Together with a segment
/// of that offset, it shows recovery where the local log starts, whichever other changes a crash has undone.
///
/// Format: u32 CRC-32C of the rest, i16 version, i64 offset, i32 count, for each epoch i32 epoch and i64 start offset,
/// then [ProducerStateManager#write], then an optional i64 [#manifestRevision]. Thread-safety: immutable.
public final class RemoteLogAuxState {
    public static final String SUFFIX = ".prehistory";

    private static final short VERSION = 1;
    private static final int VERSION_POSITION = 4;
    private static final int OFFSET_POSITION = 6;
    private static final int COUNT_POSITION = 14;
    private static final int EPOCH_SIZE = 12;

    private final byte[] content;

    private RemoteLogAuxState(byte[] content) {
        this.content = content;
    }

    /// Derives the state before `offset` from the log's current epochs and producers.
    ///
    /// @param offset at most the last stable offset
    public static RemoteLogAuxState before(long offset, LeaderEpochCache epochs, ProducerStateManager producers) {
        var earlier = epochs.copy();
        earlier.truncateFromEnd(offset);
        var buffer = Unpooled.buffer()
                .writeInt(0)
                .writeShort(VERSION)
                .writeLong(offset)
                .writeInt(earlier.count());
        for (var i = 0; i < earlier.count(); i++) {
            buffer.writeInt(earlier.epochAt(i)).writeLong(earlier.startOffsetAt(i));
        }
        producers.writeBefore(offset, buffer);
        return sealed(buffer);
    }

    /// Returns a copy with the given [#manifestRevision].
    public RemoteLogAuxState inManifest(long revision) {
        return sealed(Unpooled.buffer()
                .writeBytes(content, 0, afterProducers().readerIndex())
                .writeLong(revision));
    }

    /// Returns a copy that has only the leader epochs.
    public RemoteLogAuxState withoutProducers() {
        var epochs = new LeaderEpochCache();
        restore(epochs);
        return before(offset(), epochs, new ProducerStateManager());
    }

    private static RemoteLogAuxState sealed(ByteBuf buffer) {
        return new RemoteLogAuxState(ByteBufUtil.getBytes(buffer.setInt(0, checksum(buffer))));
    }

    /// Parses the output of [#toBytes]. Returns empty if the checksum or version is wrong.
    public static Optional<RemoteLogAuxState> of(byte[] content) {
        var buffer = Unpooled.wrappedBuffer(content);
        return content.length > COUNT_POSITION
                        && buffer.getInt(0) == checksum(buffer)
                        && buffer.getShort(VERSION_POSITION) == VERSION
                ? Optional.of(new RemoteLogAuxState(content.clone()))
                : Optional.empty();
    }

    /// Reads the state at `offset`. Returns empty if the file is missing or corrupt, and reports corruption.
    public static Optional<RemoteLogAuxState> read(Disk disk, Path directory, long offset) {
        var file = file(directory, offset);
        if (offset == 0 || !disk.exists(file)) {
            return Optional.empty();
        }
        var found = of(disk.readAll(file));
        if (found.isEmpty()) {
            disk.reportDamage(
                    file, "the file is corrupt; the producer snapshots and the epoch checkpoint are used instead");
        }
        return found;
    }

    /// Whether the file exists and is not empty. Earlier releases left an empty file on a full disk.
    public static boolean wasSaved(Disk disk, Path directory, long offset) {
        var file = file(directory, offset);
        return disk.exists(file) && disk.readAll(file).length > 0;
    }

    public static Path file(Path directory, long offset) {
        return SegmentNames.file(directory, offset, SUFFIX);
    }

    private static int checksum(ByteBuf buffer) {
        return (int) Crc32C.compute(buffer, VERSION_POSITION, buffer.writerIndex() - VERSION_POSITION);
    }

    /// Returns the local log start offset.
    public long offset() {
        return Unpooled.wrappedBuffer(content).getLong(OFFSET_POSITION);
    }

    /// Replaces the entries of `epochs` before this state's offset with the stored ones.
    public void restore(LeaderEpochCache epochs) {
        var own = epochs.copy();
        epochs.clear();
        var buffer = Unpooled.wrappedBuffer(content).skipBytes(COUNT_POSITION);
        for (var left = buffer.readInt(); left > 0; left--) {
            epochs.assign(buffer.readInt(), buffer.readLong());
        }
        for (var i = 0; i < own.count(); i++) {
            if (own.startOffsetAt(i) >= offset() && own.epochAt(i) > epochs.latestEpoch()) {
                epochs.assign(own.epochAt(i), own.startOffsetAt(i));
            }
        }
    }

    /// Returns a new copy of the producer state.
    public ProducerStateManager producers() {
        return ProducerStateManager.read(afterEpochs());
    }

    /// Returns the revision of the object store's manifest that listed the records when they were deleted locally.
    public OptionalLong manifestRevision() {
        var rest = afterProducers();
        return rest.isReadable() ? OptionalLong.of(rest.readLong()) : OptionalLong.empty();
    }

    private ByteBuf afterProducers() {
        var buffer = afterEpochs();
        ProducerStateManager.read(buffer);
        return buffer;
    }

    private ByteBuf afterEpochs() {
        var buffer = Unpooled.wrappedBuffer(content).skipBytes(COUNT_POSITION);
        return buffer.skipBytes(buffer.readInt() * EPOCH_SIZE);
    }

    public byte[] toBytes() {
        return content.clone();
    }
}
