package io.highwater.broker.core.replication;

import org.jspecify.annotations.Nullable;

/// A follower's fetch position for one partition.
///
/// @param leaderEpoch the current leader epoch, as known to the follower
/// @param offset the fetch offset, which is the follower's log end offset
/// @param lastEpoch the epoch of the record before `offset`, or -1 if there is none; the leader uses it to detect
///     diverging logs
public record FollowerFetch(int leaderEpoch, long offset, int lastEpoch) {
    /// Implemented by hand, because a record's generated methods are slow until the C2 compiler has optimized them.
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
