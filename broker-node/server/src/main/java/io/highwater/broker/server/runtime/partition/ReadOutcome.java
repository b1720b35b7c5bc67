package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The result of reading one partition for a fetch.
///
/// @param error `NONE` after a successful read, even an empty one
/// @param highWatermark -1 after an error
/// @param stableOffset the last stable offset; -1 after an error
/// @param logStartOffset -1 after an error
/// @param aborted the aborted transactions, whose records a `read_committed` consumer must skip
/// @param records a file slice that must be sent or released; empty if there are no new records
/// @param preferredReplica the replica that the client should read from instead (KIP-392)
/// @param divergence present if the client's log has diverged from this one (KIP-595)
public record ReadOutcome(
        ErrorCode error,
        long highWatermark,
        long stableOffset,
        long logStartOffset,
        List<AbortedTransaction> aborted,
        Optional<FileRecords> records,
        Optional<Divergence> divergence,
        OptionalInt preferredReplica) {
    public ReadOutcome {
        aborted = List.copyOf(aborted);
    }

    ReadOutcome(
            ErrorCode error,
            long highWatermark,
            long stableOffset,
            long logStartOffset,
            List<AbortedTransaction> aborted,
            Optional<FileRecords> records,
            Optional<Divergence> divergence) {
        this(error, highWatermark, stableOffset, logStartOffset, aborted, records, divergence, OptionalInt.empty());
    }

    /// The point at which the client's log diverges from this one.
    ///
    /// @param epoch the largest epoch that both logs share
    /// @param endOffset the end offset of that epoch in this log
    public record Divergence(int epoch, long endOffset) {}

    public static ReadOutcome failed(ErrorCode error) {
        return new ReadOutcome(error, -1, -1, -1, List.of(), Optional.empty(), Optional.empty());
    }

    /// Creates an `OFFSET_OUT_OF_RANGE` result that includes the log start offset.
    static ReadOutcome outOfRange(long logStartOffset) {
        return new ReadOutcome(
                ErrorCode.OFFSET_OUT_OF_RANGE, -1, -1, logStartOffset, List.of(), Optional.empty(), Optional.empty());
    }

    /// Releases the records, and returns a copy that redirects the client to a preferred read replica.
    public ReadOutcome elsewhere(int replica) {
        release();
        return new ReadOutcome(
                error,
                highWatermark,
                stableOffset,
                logStartOffset,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                OptionalInt.of(replica));
    }

    /// Returns the size of the records.
    public int sizeInBytes() {
        return records.map(FileRecords::sizeInBytes).orElse(0);
    }

    /// Whether more records can be read directly after these, so that waiting for more bytes is pointless.
    public boolean hasMore() {
        return records.isPresent() && records.get().hasMore();
    }

    /// Releases the records, and returns a copy without them.
    public ReadOutcome withoutRecords() {
        release();
        return new ReadOutcome(
                error, highWatermark, stableOffset, logStartOffset, List.of(), Optional.empty(), divergence);
    }

    /// Releases the records if they will not be sent.
    public void release() {
        records.ifPresent(FileRecords::release);
    }
}
