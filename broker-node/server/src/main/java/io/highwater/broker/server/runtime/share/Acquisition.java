package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.FetchBudget;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareFetchResponse.AcquiredRecords;
import java.util.List;
import java.util.Optional;

/// What one partition has for a share fetch.
///
/// @param records  whole batches that hold the acquired offsets; must be sent or released
/// @param mayHaveMore false when the reader is woken as soon as there may be
public record Acquisition(
        ErrorCode error, Optional<FileRecords> records, List<AcquiredRecords> acquired, boolean mayHaveMore) {
    public static final Acquisition NOTHING = new Acquisition(ErrorCode.NONE, Optional.empty(), List.of(), false);

    /// What a fetch still wants.
    ///
    /// @param minBytes nothing is acquired while the partition has less
    /// @param maxBytes may be exceeded by the first batch
    public record Params(FetchBudget demand, int minBytes, int maxBytes) {}

    public static Acquisition failed(ErrorCode error) {
        return new Acquisition(error, Optional.empty(), List.of(), true);
    }
}
