package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.queue.RecordKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/// The messages of one transaction, as the [InboxCheck] has sorted them.
///
/// Thread-safety: none.
final class Admitted {
    /// The messages for the handlers, in order.
    final List<Delivery> open = new ArrayList<>();

    final List<Delivery> duplicates = new ArrayList<>();

    /// Whether the group's offsets were moved back, other than by a replay.
    final boolean isRewound;

    private final Set<Delivery> replayed = Collections.newSetFromMap(new IdentityHashMap<>());

    Admitted(boolean isRewound) {
        this.isRewound = isRewound;
    }

    /// @param isReplayed whether the message was handled before a replay, so that its appends are sent already
    void open(Delivery delivery, boolean isReplayed) {
        open.add(delivery);
        if (isReplayed) {
            replayed.add(delivery);
        }
    }

    void duplicate(Delivery delivery) {
        duplicates.add(delivery);
    }

    boolean isReplayed() {
        return !replayed.isEmpty();
    }

    /// Whether only some messages are replayed. They cannot share a transaction, because an append of a list does not
    /// say which message it is for.
    boolean isMixed() {
        return isReplayed() && replayed.size() < open.size();
    }

    /// Splits a mixed batch into parts that are not, keeping each partition's order. Even parts are the replayed ones.
    Collection<List<Delivery>> split() {
        var parts = new TreeMap<Integer, List<Delivery>>();
        var lastParts = new HashMap<TopicPartition, Integer>();
        for (var delivery : open) {
            var partition = RecordKey.partitionOf(delivery.record());
            int last = lastParts.getOrDefault(partition, 0);
            var part = (last % 2 == 0) == replayed.contains(delivery) ? last : last + 1;
            lastParts.put(partition, part);
            parts.computeIfAbsent(part, _ -> new ArrayList<>()).add(delivery);
        }
        parts.lastEntry().getValue().addAll(duplicates);
        return parts.values();
    }
}
