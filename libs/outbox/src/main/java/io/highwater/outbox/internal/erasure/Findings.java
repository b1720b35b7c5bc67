package io.highwater.outbox.internal.erasure;

import io.highwater.outbox.erasure.ErasureReport;
import io.highwater.outbox.erasure.ErasureReport.Remainder;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects the report of one erasure.
///
/// Thread-safety: none.
public final class Findings {
    private final Map<String, Integer> erased = new LinkedHashMap<>();
    private final Map<String, Remainder> remaining = new LinkedHashMap<>();
    private final Set<String> topics = new TreeSet<>();
    private boolean isComplete = true;

    public void erased(String kind, int count) {
        erased.merge(kind, count, Integer::sum);
    }

    /// Notes a place, or replaces an earlier note on it.
    public void remains(String place, @Nullable Instant until, String remedy) {
        remaining.put(place, new Remainder(place, until, remedy));
    }

    /// Notes a place that a repetition of the erasure can clear.
    public void postponed(String place, String remedy) {
        remains(place, null, remedy);
        isComplete = false;
    }

    /// Notes a topic that may have records of the keys.
    public void inTopic(String topic, @Nullable Instant until, String remedy) {
        topics.add(topic);
        remains("the topic " + topic, until, remedy);
    }

    public Set<String> topics() {
        return Set.copyOf(topics);
    }

    ErasureReport toReport() {
        return new ErasureReport(Collections.unmodifiableMap(erased), List.copyOf(remaining.values()), isComplete);
    }
}
