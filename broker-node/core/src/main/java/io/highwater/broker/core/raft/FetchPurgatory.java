package io.highwater.broker.core.raft;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Fetch requests that the leader delays until new records arrive or the maximum wait expires. Each replica has at most
/// one: a new fetch replaces an earlier one.
final class FetchPurgatory {
    private final Map<Integer, Parked> byReplica = new LinkedHashMap<>();

    record Parked(long token, RaftRequest.Fetch fetch, long deadlineMs) {}

    /// @return the replica's previously parked fetch, if any, which gets an empty response
    List<Parked> park(Parked parked) {
        Parked earlier = byReplica.put(parked.fetch().replica().id(), parked);
        return earlier == null ? List.of() : List.of(earlier);
    }

    List<Parked> takeAll() {
        var all = List.copyOf(byReplica.values());
        byReplica.clear();
        return all;
    }

    List<Parked> takeExpired(long nowMs) {
        var expired = new ArrayList<Parked>();
        for (Iterator<Parked> all = byReplica.values().iterator(); all.hasNext(); ) {
            Parked parked = all.next();
            if (nowMs >= parked.deadlineMs()) {
                expired.add(parked);
                all.remove();
            }
        }
        return expired;
    }

    long deadlineMs() {
        return byReplica.values().stream().mapToLong(Parked::deadlineMs).min().orElse(Long.MAX_VALUE);
    }
}
