package io.highwater.outbox.consume.internal.position;

/// Where a log ends for a consumer, and the epoch of its leader. Each is -1 if the cluster does not tell.
record LogEnd(long offset, int leaderEpoch) {
    static final LogEnd NO_LEADER = new LogEnd(-1, -1);

    /// Epochs only grow, so a higher one than the leader's belongs to an earlier topic of the same name.
    boolean lacksEpoch(int epoch) {
        return leaderEpoch >= 0 && leaderEpoch < epoch;
    }
}
