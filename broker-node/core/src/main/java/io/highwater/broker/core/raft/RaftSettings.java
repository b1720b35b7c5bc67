package io.highwater.broker.core.raft;

/// The timeouts of the quorum, in milliseconds.
///
/// @param electionTimeoutMs how long to wait for an election's outcome or for a leader; each wait is random between
///     this value and twice it, and grows with each leaderless epoch (`controller.quorum.election.timeout.ms`)
/// @param electionBackoffMaxMs the maximum back-off after a lost election, which also grows
///     (`controller.quorum.election.backoff.max.ms`)
/// @param fetchTimeoutMs how long a follower tolerates no contact with its leader, and a leader with its majority
///     (`controller.quorum.fetch.timeout.ms`)
/// @param fetchMaxWaitMs how long the leader delays a fetch while there are no new records
/// @param retryBackoffMs the back-off before a failed request is retried (`controller.quorum.retry.backoff.ms`)
/// @param disconnectGraceMs the maximum delay between a broken connection to the leader and an election; a killed
///     process closes its connections, so there is no need to wait for the fetch timeout
public record RaftSettings(
        int electionTimeoutMs,
        int electionBackoffMaxMs,
        int fetchTimeoutMs,
        int fetchMaxWaitMs,
        int retryBackoffMs,
        int disconnectGraceMs) {
    public static final RaftSettings DEFAULT = new RaftSettings(500, 300, 1_500, 500, 20, 100);

    /// The timeout as a multiple of a node's recent response time. An empty fetch takes a third of the default
    /// timeout, so this matters only if responses are late.
    private static final int TIMES_SLOWER = 3;
    /// The upper bound of the adaptive timeout, as a multiple of the fetch timeout.
    private static final int MAX_TIMEOUT_FACTOR = 8;

    public RaftSettings {
        if (fetchMaxWaitMs >= fetchTimeoutMs) {
            throw new IllegalArgumentException("a fetch that waits %s ms outlives the fetch timeout of %s ms"
                    .formatted(fetchMaxWaitMs, fetchTimeoutMs));
        }
    }

    /// Returns the timeout for a node whose recent response time was `latelyMs`. With a fixed timeout, live nodes
    /// on overloaded machines would time out one after another.
    long adaptiveTimeoutMs(long latelyMs) {
        return Math.clamp(TIMES_SLOWER * latelyMs, fetchTimeoutMs, MAX_TIMEOUT_FACTOR * (long) fetchTimeoutMs);
    }
}
