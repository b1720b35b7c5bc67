package io.highwater.broker.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Tracks the deliveries and acknowledgements of a share group, by record value.
final class ShareHistory {
    private final Set<String> delivered = new HashSet<>();
    private final Set<String> handled = new HashSet<>();
    private final Map<String, Moment> finished = new HashMap<>();

    /// @param leaderEpoch the leader epoch of the record's partition
    record Moment(long atMs, int leaderEpoch) {}

    /// Records a delivery. Only a deposed leader may deliver a record that its successor has finished.
    ///
    /// @param asked when the fetch was sent, and the leader epoch that its node knew then
    void wasDelivered(String value, Moment asked) {
        delivered.add(value);
        Moment end = finished.get(value);
        if (end != null && end.atMs < asked.atMs && end.leaderEpoch <= asked.leaderEpoch) {
            throw new Violation("%s was finished at %s and delivered again after %s".formatted(value, end, asked));
        }
    }

    /// Records that a member accepted the record, confirmed or not, or that it was dead-lettered.
    void wasHandled(String value) {
        handled.add(value);
    }

    /// Records that a leader confirmed the record's acceptance or rejection.
    void wasFinished(String value, Moment confirmed) {
        finished.putIfAbsent(value, confirmed);
    }

    boolean isComplete(Set<String> committed) {
        for (String value : delivered) {
            if (!committed.contains(value)) {
                throw new Violation("%s was delivered to a share group, but is not committed".formatted(value));
            }
        }
        return handled.containsAll(committed);
    }
}
