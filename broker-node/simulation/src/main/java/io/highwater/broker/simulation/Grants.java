package io.highwater.broker.simulation;

import java.util.HashMap;
import java.util.Map;

/// Tracks the latest assignee of each partition of a consumer group. A removed member keeps reading until it is
/// notified, so two concurrent readers are no violation. A coordinator that still accepts the former one is.
final class Grants {
    private final Simulation simulation;
    private final Map<Integer, Grant> newest = new HashMap<>();
    private boolean hasOffsets;

    /// The assignment of a partition to a member at an epoch.
    record Grant(int partition, String memberId, int epoch) {}

    Grants(Simulation simulation) {
        this.simulation = simulation;
    }

    /// Records that an offset commit was acknowledged.
    void committed() {
        hasOffsets = true;
    }

    /// Records a join at this epoch. Epochs restart when the coordinator deletes a group that has no members and no
    /// offsets.
    void joined(int epoch) {
        if (!hasOffsets && newest.values().stream().anyMatch(grant -> grant.epoch() >= epoch)) {
            newest.clear();
        }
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

    /// Whether the partition has since been assigned to another member.
    boolean isOvertaken(Grant grant) {
        Grant last = newest.getOrDefault(grant.partition(), grant);
        return last.epoch() > grant.epoch() && !last.memberId().equals(grant.memberId());
    }
}
