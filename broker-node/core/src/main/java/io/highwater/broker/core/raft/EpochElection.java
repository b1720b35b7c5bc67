package io.highwater.broker.core.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Counts the votes of one election, among the replicas that were voters when it began.
final class EpochElection {
    private final Set<Integer> voters;
    private final int majority;
    private final Set<Integer> granting = new HashSet<>();
    private final Set<Integer> refusing = new HashSet<>();

    EpochElection(VoterSet voters, int candidate) {
        this.voters = voters.ids();
        this.majority = voters.majority();
        record(candidate, true);
    }

    void record(int voter, boolean granted) {
        if (voters.contains(voter)) {
            (granted ? granting : refusing).add(voter);
        }
    }

    boolean isWon() {
        return granting.size() >= majority;
    }

    /// Whether so many voters have refused that a majority is impossible.
    boolean isLost() {
        return voters.size() - refusing.size() < majority;
    }

    List<Integer> granting() {
        return granting.stream().sorted().toList();
    }
}
