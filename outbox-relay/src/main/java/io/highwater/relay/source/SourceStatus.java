package io.highwater.relay.source;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The status of one source, as reported to operators.
///
/// @param state HALTED, PROBING, WAITING, STARTING, STREAMING, BACKING_OFF or HALTING
/// @param detail why the source is not streaming; null in the state STREAMING
/// @param delivery the effective delivery guarantee; null until the cluster has been checked
/// @param lagBytes the size of the unconfirmed WAL; null if unknown
/// @param lagSeconds the age of the oldest row that is neither in its topic nor in the quarantine; 0 if there is none
/// @param waiting why rows wait in the state STREAMING; otherwise null
/// @param link the component that blocks the rows; null if none does
/// @param completeUpTo every row committed before this time, by the database's clock, is in its topic or in the
///     quarantine; null until first proven
/// @param heals the number of backfills after possible gaps in the stream
/// @param lastError the most recent failure, however old; null if there was none
/// @param restarts the number of engines that ended unexpectedly
/// @param missingTopic the awaited topic if `link` is `TOPIC`
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceStatus(
        String state,
        @Nullable String detail,
        String database,
        String slot,
        @Nullable DeliveryGuarantee delivery,
        @Nullable Long lagBytes,
        long lagSeconds,
        @Nullable String waiting,
        @Nullable BlockedComponent link,
        @Nullable Instant completeUpTo,
        long heals,
        @Nullable String lastError,
        @Nullable Instant lastErrorAt,
        @Nullable Instant lastSentAt,
        long sent,
        long quarantined,
        int restarts,
        @Nullable String missingTopic) {

    /// Whether rows flow, except those of a topic that is missing or forbidden.
    public boolean isStreaming() {
        return state.equals("STREAMING") && (waiting == null || link == BlockedComponent.TOPIC);
    }
}
