package io.highwater.broker.core.raft;

import java.util.List;

/// A request between replicas of the quorum.
public sealed interface RaftRequest {
    /// Returns the sender's current epoch.
    int epoch();

    /// Requests a vote for `candidate`.
    ///
    /// @param epoch the epoch that the candidate would lead; its current epoch in a pre-vote
    /// @param voter the recipient's key, as known to the candidate
    /// @param end the end of the candidate's log
    /// @param isPreVote whether this only tests if the candidate would win, without changing any epoch (KIP-996)
    record Vote(int epoch, ReplicaKey candidate, ReplicaKey voter, LogPosition end, boolean isPreVote)
            implements RaftRequest {}

    /// Announces the sender as the leader of this epoch. The recipient must fetch from it.
    record BeginEpoch(int epoch, int leaderId) implements RaftRequest {}

    /// Announces that the sender has resigned as the leader of this epoch.
    ///
    /// @param successors the preferred successors among the voters, the one with the longest log first
    record EndEpoch(int epoch, int leaderId, List<Integer> successors) implements RaftRequest {
        public EndEpoch {
            successors = List.copyOf(successors);
        }
    }

    /// Requests the records from `offset` on, and acknowledges that the sender has flushed all earlier ones.
    ///
    /// @param lastEpoch the epoch of the last record before `offset`
    /// @param highWatermark the latest high watermark known to the sender
    record Fetch(int epoch, ReplicaKey replica, long offset, int lastEpoch, long highWatermark)
            implements RaftRequest {}

    /// Requests the snapshot's bytes from `position` on.
    record FetchSnapshot(int epoch, ReplicaKey replica, LogPosition snapshot, long position) implements RaftRequest {}
}
