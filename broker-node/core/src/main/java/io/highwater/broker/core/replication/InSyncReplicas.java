package io.highwater.broker.core.replication;

import java.util.HashSet;
import java.util.Set;

/// The ISR, and the change to it that the leader has proposed to the controller. One change is pending at a time.
///
/// ```
/// Settled ── propose ──▶ Proposed ── refused ──▶ Withdrawn
///    ▲                      │                        │
///    └────── decided ───────┴─────── decided ────────┘
/// ```
///
/// Until a change is decided, the leader must be correct for both outcomes, so it waits for every replica in the
/// current or the proposed ISR ([#counted]). After a rejection, an older, delayed request for the same change may still
/// reach the controller. The leader therefore withdraws the change by proposing the current ISR again. That bumps the
/// partition epoch, so the delayed request has no effect.
///
/// Source: KIP-497, KAFKA-13091, KAFKA-14144.
sealed interface InSyncReplicas {
    /// Returns the latest partition state from the controller.
    PartitionState decided();

    /// Returns the maximal ISR: the replicas that must have a record before it is acknowledged.
    default Set<Integer> counted() {
        return decided().inSync();
    }

    /// No ISR change is pending.
    record Settled(PartitionState decided) implements InSyncReplicas {}

    /// The leader has sent `proposed` to the controller.
    record Proposed(PartitionState decided, Set<Integer> proposed) implements InSyncReplicas {
        @Override
        public Set<Integer> counted() {
            return union(decided.inSync(), proposed);
        }
    }

    /// The controller has rejected `proposed`, but might still receive an older request for it.
    record Withdrawn(PartitionState decided, Set<Integer> proposed) implements InSyncReplicas {
        @Override
        public Set<Integer> counted() {
            return union(decided.inSync(), proposed);
        }
    }

    private static Set<Integer> union(Set<Integer> some, Set<Integer> others) {
        var all = new HashSet<>(some);
        all.addAll(others);
        return Set.copyOf(all);
    }
}
