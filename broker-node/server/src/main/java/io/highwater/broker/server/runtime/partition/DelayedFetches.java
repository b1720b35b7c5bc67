package io.highwater.broker.server.runtime.partition;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Holds the fetches that wait for one partition's records, like Apache Kafka's fetch purgatory. A consumer's fetch is
/// parked and woken once; a follower's watch lasts until the role changes.
///
/// Thread-safety: none; owned by the partition's shard.
public final class DelayedFetches {
    private final Partition partition;
    private final Set<FetchWaiter> parked = new LinkedHashSet<>();
    private final Set<ReplicaWatch> watches = new LinkedHashSet<>(4);

    DelayedFetches(Partition partition) {
        this.partition = partition;
    }

    /// Wakes the waiter once, when the readable offsets or the role change.
    public void park(FetchWaiter waiter) {
        parked.add(waiter);
    }

    public void unpark(FetchWaiter waiter) {
        parked.remove(waiter);
    }

    /// Wakes the parked fetches, because the readable offsets may have changed.
    public void wakeParked() {
        if (!parked.isEmpty()) {
            List<FetchWaiter> woken = List.copyOf(parked);
            parked.clear();
            woken.forEach(FetchWaiter::wake);
        }
    }

    /// Notifies a follower's watch of every change, until it is removed or this node stops leading.
    public void watch(ReplicaWatch watch) {
        watches.add(watch);
    }

    public void unwatch(ReplicaWatch watch) {
        watches.remove(watch);
    }

    /// Whether a request waits for the replication of records at or after `offset`; see
    /// [LeaderRole#appendDeferred].
    public boolean isAwaitedFrom(long offset) {
        return !(partition.role() instanceof LeaderRole leading) || offset < leading.deferredFrom();
    }

    void appended(int bytes) {
        if (!watches.isEmpty()) {
            watches.forEach(
                    isAwaitedFrom(partition.nextOffset() - 1) ? watch -> watch.appended(bytes) : ReplicaWatch::news);
        }
    }

    void highWatermarkMoved() {
        wakeParked();
        if (!watches.isEmpty()) {
            watches.forEach(ReplicaWatch::news);
        }
    }

    void wakeFollowers() {
        watches.forEach(ReplicaWatch::urgent);
    }

    void wakeAll() {
        wakeParked();
        wakeFollowers();
    }

    void endWatches() {
        watches.clear();
    }
}
