package io.highwater.broker.core.controller.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/// Spreads the replicas of new partitions over brokers and racks, in two steps:
///
/// 1. Each replica is allotted to the broker with the fewest, unless its rack is full. A rack holds one replica of each
///    partition; replicas beyond the number of racks may go to any rack.
/// 2. Each partition in turn draws its replicas from the racks and brokers with the most allotted replicas left. This
///    avoids leftovers in a rack that the last partitions already use.
///
/// Thread-safety: none; used for one topic.
final class RackAwareAssignment {
    private final List<Candidate> candidates = new ArrayList<>();
    private final int racks;
    private final RandomGenerator random;

    RackAwareAssignment(
            List<Integer> brokers,
            Map<Integer, Optional<String>> rackNames,
            BrokerLoads ofTopic,
            BrokerLoads ofCluster,
            RandomGenerator random) {
        var rackOf = new HashMap<Optional<String>, Rack>();
        for (var broker : brokers) {
            var rack = rackOf.computeIfAbsent(rackNames.getOrDefault(broker, Optional.empty()), _ -> new Rack());
            rack.brokers++;
            candidates.add(new Candidate(
                    broker, rack, ofTopic.replicas(broker), ofCluster.replicas(broker), ofCluster.leaderships(broker)));
        }
        this.racks = rackOf.size();
        this.random = random;
    }

    private static final class Rack {
        private int brokers;
        private int share;
    }

    /// A broker, and the number of new replicas that are allotted to it but not yet assigned to a partition.
    private static final class Candidate {
        private final int broker;
        private final Rack rack;
        private final int ofTopic;
        private final int ofCluster;
        private final int leaderships;
        private int share;

        Candidate(int broker, Rack rack, int ofTopic, int ofCluster, int leaderships) {
            this.broker = broker;
            this.rack = rack;
            this.ofTopic = ofTopic;
            this.ofCluster = ofCluster;
            this.leaderships = leaderships;
        }

        void add(int replicas) {
            share += replicas;
            rack.share += replicas;
        }
    }

    /// Returns the brokers for each partition, in no particular order.
    List<List<Integer>> spread(int partitions, int replicationFactor) {
        Collections.shuffle(candidates, random);
        share(partitions, replicationFactor);
        var spread = new ArrayList<List<Integer>>();
        for (var left = partitions; left > 0; left--) {
            Collections.shuffle(candidates, random);
            spread.add(take(left, replicationFactor));
        }
        return spread;
    }

    private void share(int partitions, int replicationFactor) {
        // Among equally loaded brokers, prefer one in a large rack: other partitions need the small racks.
        var queue = new PriorityQueue<Candidate>(
                Math.max(1, candidates.size()),
                Comparator.<Candidate>comparingInt(candidate -> candidate.ofTopic + candidate.share)
                        .thenComparingInt(candidate -> candidate.ofCluster + candidate.share)
                        .thenComparingInt(candidate -> -candidate.rack.brokers)
                        .thenComparingInt(candidate -> candidate.leaderships));
        queue.addAll(candidates);
        var beyondRacks = partitions * Math.max(0, replicationFactor - racks);
        for (var left = partitions * replicationFactor; left > 0; ) {
            var candidate = queue.remove();
            var isBeyond = candidate.rack.share >= partitions;
            if (candidate.share < partitions && (!isBeyond || beyondRacks > 0)) {
                beyondRacks -= isBeyond ? 1 : 0;
                candidate.add(1);
                queue.add(candidate);
                left--;
            }
        }
    }

    /// @param left the number of partitions still to be assigned, including this one
    private List<Integer> take(int left, int replicationFactor) {
        var taken = new ArrayList<Candidate>();
        var usedRacks = new HashSet<Rack>();
        while (taken.size() < replicationFactor) {
            var next = usedRacks.size() < racks
                    ? candidates.stream()
                            .filter(candidate -> !usedRacks.contains(candidate.rack))
                            .max(Comparator.<Candidate>comparingInt(candidate -> candidate.rack.share)
                                    .thenComparingInt(candidate -> candidate.share))
                    : candidates.stream()
                            .filter(candidate -> !taken.contains(candidate) && candidate.rack.share >= left)
                            .max(Comparator.comparingInt(candidate -> candidate.share));
            var candidate = next.orElseThrow();
            candidate.add(-1);
            usedRacks.add(candidate.rack);
            taken.add(candidate);
        }
        return taken.stream().map(candidate -> candidate.broker).toList();
    }
}
