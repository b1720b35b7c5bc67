package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.Uuid;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The voters of the quorum. If two sets differ in only one voter, any majorities of the two overlap, which is why
/// voters are added and removed one at a time (KIP-853; Ongaro 2014, §4.1).
public final class VoterSet {
    /// The voter set of a node that does not know the voters yet.
    public static final VoterSet EMPTY = new VoterSet(new TreeMap<>());

    private final SortedMap<Integer, Voter> voters;

    private VoterSet(SortedMap<Integer, Voter> voters) {
        this.voters = voters;
    }

    public static VoterSet of(Collection<Voter> voters) {
        var byId = new TreeMap<Integer, Voter>();
        for (Voter voter : voters) {
            if (byId.put(voter.key().id(), voter) != null) {
                throw new IllegalArgumentException("node %s is among the voters twice"
                        .formatted(voter.key().id()));
            }
        }
        return new VoterSet(byId);
    }

    public boolean contains(ReplicaKey key) {
        return voter(key.id()).filter(voter -> voter.key().matches(key)).isPresent();
    }

    public Optional<Voter> voter(int id) {
        return Optional.ofNullable(voters.get(id));
    }

    public Set<Integer> ids() {
        return Set.copyOf(voters.keySet());
    }

    public Collection<Voter> voters() {
        return List.copyOf(voters.values());
    }

    public int size() {
        return voters.size();
    }

    public boolean isEmpty() {
        return voters.isEmpty();
    }

    /// Whether the directory id of every voter is known.
    boolean namesDirectories() {
        return voters.values().stream()
                .noneMatch(voter -> voter.key().directoryId().equals(Uuid.ZERO));
    }

    public int majority() {
        return voters.size() / 2 + 1;
    }

    /// Returns a set with this voter added, replacing any voter with the same node id.
    public VoterSet with(Voter voter) {
        var changed = new TreeMap<>(voters);
        changed.put(voter.key().id(), voter);
        return new VoterSet(changed);
    }

    public VoterSet without(int id) {
        var changed = new TreeMap<>(voters);
        changed.remove(id);
        return new VoterSet(changed);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VoterSet set && set.voters.equals(voters);
    }

    @Override
    public int hashCode() {
        return voters.hashCode();
    }

    @Override
    public String toString() {
        return voters.values().stream().map(Voter::key).toList().toString();
    }
}
