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

    /// A leader that was replaced may deliver what its successor has finished. No other may.
    ///
    /// @param asked when the fetch was sent, and the epoch that its node knew then
    void wasDelivered(String value, Moment asked) {
        delivered.add(value);
        Moment end = finished.get(value);
        if (end != null && end.atMs < asked.atMs && end.leaderEpoch <= asked.leaderEpoch) {
            throw new Violation("%s was finished at %s and delivered again after %s".formatted(value, end, asked));
        }
    }

    /// A member has accepted it, with or without an answer, or it is a dead letter.
    void wasHandled(String value) {
        handled.add(value);
    }

    /// A leader has confirmed that it is accepted or rejected.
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
