package io.highwater.outbox.consume;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How far a read model's latest replay, or else its first build, has come. It is up to two seconds old.
///
/// @param generation the number of replays so far
/// @param readOffsets how many of the `totalOffsets` are finished. Offsets include the markers of transactions
/// @param totalOffsets grows while new records arrive
/// @param timeLeft an estimate from the rate so far; null unless the model is `BUILDING` and has made progress
/// @param summary the state and the progress in words
/// @param replays the latest 20 replays, the newest first
public record ReadModelStatus(
        String group,
        State state,
        int generation,
        long readOffsets,
        long totalOffsets,
        @Nullable Duration timeLeft,
        String summary,
        List<Replay> replays) {
    public ReadModelStatus {
        replays = List.copyOf(replays);
    }

    /// The phases of a read model.
    public enum State {
        /// No listener of the group has had partitions yet.
        NOT_STARTED,
        /// The model is new and a topic has lost its beginning, so it reads nothing until a replay accepts that.
        NEEDS_OPERATOR,
        BUILDING,
        CAUGHT_UP
    }

    /// The audit entry of a replay.
    ///
    /// @param missingRecords what the operator has accepted to be missing; empty if the topics were whole
    /// @param finishedAt null while it is under way, and if a later replay has interrupted it
    public record Replay(
            int generation,
            String operator,
            String reason,
            String missingRecords,
            Instant startedAt,
            @Nullable Instant finishedAt) {}
}
