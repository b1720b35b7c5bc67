package io.highwater.listeners.internal.position;

/// A partition's end offset for a consumer, and its leader epoch. Each is -1 if the cluster does not report it.
record LogEnd(long offset, int leaderEpoch) {
    static final LogEnd NO_LEADER = new LogEnd(-1, -1);

    /// Whether the epoch exceeds the leader's. Epochs only grow, so it is then from an earlier topic.
    boolean lacksEpoch(int epoch) {
        return leaderEpoch >= 0 && leaderEpoch < epoch;
    }
}
