package io.highwater.broker.core.raft;

/// The timeouts of the quorum, in milliseconds.
///
/// @param electionTimeoutMs    how long to wait for the outcome of an election, or for a leader to appear;
///                             each wait is drawn between this and its double, and grows with each epoch
///                             that finds no leader (`controller.quorum.election.timeout.ms`)
/// @param electionBackoffMaxMs the longest wait after a lost election; grows as well
///                             (`controller.quorum.election.backoff.max.ms`)
/// @param fetchTimeoutMs       how long a follower does without its leader, and a leader without its
///                             majority (`controller.quorum.fetch.timeout.ms`)
/// @param fetchMaxWaitMs       how long the leader holds a fetch back while there is nothing new
/// @param retryBackoffMs       the wait before a failed request is sent again
///                             (`controller.quorum.retry.backoff.ms`)
/// @param disconnectGraceMs    the longest wait between a broken connection to the leader and an election: a
///                             process that was killed closes its connections, so there is no need to wait
///                             for silence
public record RaftSettings(
        int electionTimeoutMs,
        int electionBackoffMaxMs,
        int fetchTimeoutMs,
        int fetchMaxWaitMs,
        int retryBackoffMs,
        int disconnectGraceMs) {
    public static final RaftSettings DEFAULT = new RaftSettings(500, 300, 1_500, 500, 20, 100);

    /// A node may take this many times as long as it did lately. A fetch without new records takes a third of the
    /// default timeout, so this matters only where answers are late.
    private static final int TIMES_SLOWER = 3;
    /// In fetch timeouts.
    private static final int MAX_TIMEOUT_FACTOR = 8;

    public RaftSettings {
        if (fetchMaxWaitMs >= fetchTimeoutMs) {
            throw new IllegalArgumentException("a fetch that waits %s ms outlives the fetch timeout of %s ms"
                    .formatted(fetchMaxWaitMs, fetchTimeoutMs));
        }
    }

    /// How long to wait for a node that lately needed `latelyMs` for an answer. On overloaded machines, living
    /// nodes would otherwise be given up one after the other.
    long adaptiveTimeoutMs(long latelyMs) {
        return Math.clamp(TIMES_SLOWER * latelyMs, fetchTimeoutMs, MAX_TIMEOUT_FACTOR * (long) fetchTimeoutMs);
    }
}
