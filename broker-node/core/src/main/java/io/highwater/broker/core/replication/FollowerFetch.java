package io.highwater.broker.core.replication;

import org.jspecify.annotations.Nullable;

/// What a follower asks its leader for.
///
/// @param leaderEpoch the epoch in which the follower believes to be
/// @param offset      of the first record it wants, which is the end of its log
/// @param lastEpoch   the epoch of the record before it, -1 when it has none: from it the leader sees whether the two
///                    logs are the same that far
public record FollowerFetch(int leaderEpoch, long offset, int lastEpoch) {
    /// By hand, because the generated methods are slow until C2 has seen them.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FollowerFetch that
                && offset == that.offset
                && leaderEpoch == that.leaderEpoch
                && lastEpoch == that.lastEpoch;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(offset);
    }
}
