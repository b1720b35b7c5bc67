package io.highwater.broker.core.replication;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A minimal controller for one partition. Tracks the live brokers, the leader, the ISR and the eligible leader
/// replicas (KIP-966). It never fails, but messages to and from it can.
final class SimulatedController {
    static final int NOBODY = -1;

    private final int minInSync;
    private final Set<Integer> replicas;
    private final Map<Integer, Long> living = new TreeMap<>();
    private Set<Integer> inSync;
    private Set<Integer> eligible = new TreeSet<>();
    private int leader = NOBODY;
    private int leaderEpoch;
    private int partitionEpoch;
    private long lastBrokerEpoch;

    SimulatedController(Set<Integer> replicas, int minInSync) {
        this.replicas = replicas;
        this.minInSync = minInSync;
        this.inSync = new TreeSet<>(replicas);
    }

    /// The metadata that is sent to every node.
    record Image(int leader, PartitionState state, Map<Integer, Long> living) {}

    Image image() {
        return new Image(
                leader, new PartitionState(leaderEpoch, partitionEpoch, replicas, inSync), new HashMap<>(living));
    }

    long register(int node, boolean lostItsTail) {
        fence(node);
        if (lostItsTail) {
            inSync.remove(node);
            eligible.remove(node);
        }
        living.put(node, ++lastBrokerEpoch);
        elect();
        return lastBrokerEpoch;
    }

    void fence(int node) {
        if (living.remove(node) != null) {
            var left = new TreeSet<>(inSync);
            left.remove(node);
            change(left);
            elect();
        }
    }

    /// Applies an ISR proposal if it is valid, and returns whether it was accepted.
    boolean alter(ReplicationEffect.Propose proposal) {
        boolean current = proposal.leaderEpoch() == leaderEpoch
                && proposal.partitionEpoch() == partitionEpoch
                && leader != NOBODY;
        boolean allKnown = proposal.inSync().entrySet().stream()
                .allMatch(replica -> isSameProcess(replica.getKey(), replica.getValue()));
        if (current && allKnown) {
            change(new TreeSet<>(proposal.inSync().keySet()));
        }
        return current && allKnown;
    }

    private boolean isSameProcess(int node, long brokerEpoch) {
        Long known = living.get(node);
        return known != null && (brokerEpoch == -1 || known == brokerEpoch);
    }

    private void change(Set<Integer> nowInSync) {
        Set<Integer> before = new TreeSet<>(inSync);
        before.addAll(eligible);
        inSync = nowInSync;
        eligible = new TreeSet<>();
        if (inSync.size() < minInSync) {
            eligible.addAll(before);
            eligible.removeAll(inSync);
        }
        partitionEpoch++;
    }

    private void elect() {
        if (leader != NOBODY && living.containsKey(leader) && inSync.contains(leader)) {
            return;
        }
        int before = leader;
        leader = firstLiving(inSync);
        if (leader == NOBODY) {
            leader = firstLiving(eligible);
            if (leader != NOBODY) {
                eligible.remove(leader);
                inSync = new HashSet<>(Set.of(leader));
            }
        }
        if (leader != before) {
            leaderEpoch++;
            partitionEpoch++;
        }
    }

    private int firstLiving(Set<Integer> nodes) {
        return nodes.stream().filter(living::containsKey).findFirst().orElse(NOBODY);
    }
}
