package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.FetchBudget;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareFetchResponse.AcquiredRecords;
import java.util.List;
import java.util.Optional;

/// The records that a share fetch acquired from one partition.
///
/// @param records the whole batches that contain the acquired offsets; must be sent or released
/// @param mayHaveMore false if the reader will be woken when more records may be available
public record Acquisition(
        ErrorCode error, Optional<FileRecords> records, List<AcquiredRecords> acquired, boolean mayHaveMore) {
    public static final Acquisition NOTHING = new Acquisition(ErrorCode.NONE, Optional.empty(), List.of(), false);

    /// The remaining demand of a share fetch.
    ///
    /// @param minBytes nothing is acquired while the partition has fewer bytes
    /// @param maxBytes the size limit, which the first batch may exceed
    public record Params(FetchBudget demand, int minBytes, int maxBytes) {}

    public static Acquisition failed(ErrorCode error) {
        return new Acquisition(error, Optional.empty(), List.of(), true);
    }
}
