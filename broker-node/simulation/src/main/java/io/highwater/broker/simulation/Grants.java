package io.highwater.broker.simulation;

import java.util.HashMap;
import java.util.Map;

/// The last receiver of each partition of a consumer group. A member that was removed reads on until it hears of that,
/// so two readers prove nothing. The violation is a coordinator that still accepts the former one.
final class Grants {
    private final Simulation simulation;
    private final Map<Integer, Grant> newest = new HashMap<>();

    /// A member was given a partition, at an epoch.
    record Grant(int partition, String memberId, int epoch) {}

    Grants(Simulation simulation) {
        this.simulation = simulation;
    }

    void add(Grant grant) {
        Grant before = newest.get(grant.partition());
        if (before != null && !before.memberId().equals(grant.memberId())) {
            if (before.epoch() == grant.epoch()) {
                throw new Violation("a partition has two owners: %s and %s".formatted(before, grant));
            }
            simulation.reached(Situation.PARTITION_HANDED_OVER);
        }
        if (before == null || before.epoch() < grant.epoch()) {
            newest.put(grant.partition(), grant);
        }
    }

    /// Whether another member has been given the partition since.
    boolean isOvertaken(Grant grant) {
        Grant last = newest.getOrDefault(grant.partition(), grant);
        return last.epoch() > grant.epoch() && !last.memberId().equals(grant.memberId());
    }
}
