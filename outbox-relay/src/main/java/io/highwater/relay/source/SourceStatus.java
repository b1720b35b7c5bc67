package io.highwater.relay.source;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What an operator sees of one source.
///
/// @param state      HALTED, PROBING, WAITING, STARTING, STREAMING, BACKING_OFF or HALTING
/// @param detail     why it does not stream, in every other state than STREAMING
/// @param delivery   how often a row comes into the log; null before the cluster was asked
/// @param lagBytes   write-ahead log not yet confirmed; null while unknown
/// @param lagSeconds age of the oldest row that was read and is not yet acknowledged; 0 when there is none
/// @param waiting    why no rows flow in the state STREAMING; null when they do
/// @param link       where the rows are held up; null while they flow
/// @param completeUpTo every row that was committed before this time of the database's clock is in its topic or in the
///                   quarantine; null until that is first proved
/// @param heals      how often the table was read because the stream may have had a gap
/// @param lastError  the last failure, however long ago; null if there was none
/// @param restarts   how many engines ended without being told to
/// @param missingTopic the topic that is waited for, at the link `TOPIC`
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

    /// A status that names no missing topic.
    public SourceStatus(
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
            int restarts) {
        this(
                state,
                detail,
                database,
                slot,
                delivery,
                lagBytes,
                lagSeconds,
                waiting,
                link,
                completeUpTo,
                heals,
                lastError,
                lastErrorAt,
                lastSentAt,
                sent,
                quarantined,
                restarts,
                null);
    }

    /// Whether rows flow.
    public boolean isStreaming() {
        return state.equals("STREAMING") && waiting == null;
    }
}
