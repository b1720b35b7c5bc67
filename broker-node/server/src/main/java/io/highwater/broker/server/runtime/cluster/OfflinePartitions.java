package io.highwater.broker.server.runtime.cluster;

import io.highwater.broker.protocol.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The partitions of this node that cannot be served because of their disk. The controller hears of those that are
/// lost, so that clients see a partition without a leader; a client that asks here nevertheless is told of the storage
/// error.
///
/// Thread-safety: any thread.
public final class OfflinePartitions {
    private final Set<TopicPartition> lost = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> suspended = ConcurrentHashMap.newKeySet();
    private volatile Runnable onLoss = () -> {};

    /// Hears whenever a partition is lost, and at once if one is already.
    public void onLoss(Runnable listener) {
        onLoss = listener;
        if (!lost.isEmpty()) {
            listener.run();
        }
    }

    /// These cannot be served until the next start of the node.
    public void add(Collection<TopicPartition> failed) {
        suspended.removeAll(failed);
        if (lost.addAll(failed)) {
            onLoss.run();
        }
    }

    /// This one cannot be served for the moment; the controller need not know.
    public void suspend(TopicPartition partition) {
        suspended.add(partition);
    }

    /// It is served again, or is gone.
    public void remove(TopicPartition partition) {
        lost.remove(partition);
        suspended.remove(partition);
    }

    /// Whether this one cannot be served.
    public boolean contains(TopicPartition partition) {
        return lost.contains(partition) || suspended.contains(partition);
    }

    /// Those that others have to lead, in an order that is the same in every run.
    public Set<TopicPartition> lost() {
        return Collections.unmodifiableSet(new HashSet<>(lost));
    }

    /// A copy that the caller may change.
    public Set<TopicPartition> all() {
        Set<TopicPartition> copy = ConcurrentHashMap.newKeySet();
        copy.addAll(lost);
        copy.addAll(suspended);
        return copy;
    }

    /// How many there are.
    public int count() {
        return lost.size() + suspended.size();
    }
}
