package io.highwater.broker.server.runtime.cluster;

import io.highwater.broker.protocol.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The partitions that this node cannot serve because of their disk. Lost ones are reported to the controller, so that
/// clients see them without a leader. A client that still sends a request here gets a storage error.
///
/// Thread-safety: any thread.
public final class OfflinePartitions {
    private final Set<TopicPartition> lost = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> suspended = ConcurrentHashMap.newKeySet();
    private volatile Runnable onLoss = () -> {};

    /// Sets the listener for lost partitions, and calls it immediately if there already are some.
    public void onLoss(Runnable listener) {
        onLoss = listener;
        if (!lost.isEmpty()) {
            listener.run();
        }
    }

    /// Marks partitions as lost until the node restarts.
    public void add(Collection<TopicPartition> failed) {
        suspended.removeAll(failed);
        if (lost.addAll(failed)) {
            onLoss.run();
        }
    }

    /// Marks a partition as temporarily unavailable, without reporting it to the controller.
    public void suspend(TopicPartition partition) {
        suspended.add(partition);
    }

    /// Removes a partition that is back in service or was deleted.
    public void remove(TopicPartition partition) {
        lost.remove(partition);
        suspended.remove(partition);
    }

    /// Whether the partition is lost or suspended.
    public boolean contains(TopicPartition partition) {
        return lost.contains(partition) || suspended.contains(partition);
    }

    /// Returns the lost partitions, which need another leader, in a deterministic order.
    public Set<TopicPartition> lost() {
        return Collections.unmodifiableSet(new HashSet<>(lost));
    }

    /// Returns a mutable copy of the lost and suspended partitions.
    public Set<TopicPartition> all() {
        Set<TopicPartition> copy = ConcurrentHashMap.newKeySet();
        copy.addAll(lost);
        copy.addAll(suspended);
        return copy;
    }

    public int count() {
        return lost.size() + suspended.size();
    }
}
