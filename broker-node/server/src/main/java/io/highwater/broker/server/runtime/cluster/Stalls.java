package io.highwater.broker.server.runtime.cluster;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/// The components of this node that cannot load or make progress, each with its reason. `/health` lists them.
///
/// Thread-safety: any thread.
public final class Stalls {
    private final Map<String, String> reasons = new ConcurrentSkipListMap<>();

    /// Records a stall of a component, such as a partition, and returns whether the reason is new.
    public boolean begin(String part, String reason) {
        return !reason.equals(reasons.put(part, reason));
    }

    public void end(String part) {
        reasons.remove(part);
    }

    /// Returns one line per stall, sorted by component.
    public List<String> describe() {
        return reasons.entrySet().stream()
                .map(stall -> stall.getKey() + ": " + stall.getValue())
                .toList();
    }
}
