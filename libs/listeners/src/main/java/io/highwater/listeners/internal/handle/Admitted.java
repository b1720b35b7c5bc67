package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.queue.RecordKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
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

    /// Splits a mixed batch in two, keeping each partition's order. The first part is not mixed.
    List<List<Delivery>> split() {
        var first = new ArrayList<Delivery>();
        var second = new ArrayList<Delivery>();
        var postponed = new HashSet<TopicPartition>();
        for (var delivery : open) {
            var partition = RecordKey.partitionOf(delivery.record());
            if (replayed.contains(delivery) != replayed.contains(open.getFirst())) {
                postponed.add(partition);
            }
            (postponed.contains(partition) ? second : first).add(delivery);
        }
        second.addAll(duplicates);
        return List.of(first, second);
    }
}
