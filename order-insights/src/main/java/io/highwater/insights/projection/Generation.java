package io.highwater.insights.projection;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.highwater.insights.topology.InsightsTopology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One run over the source topic from its beginning, with its own consumer group, changelogs and state directory.
///
/// @param partitions the partition count of the source topic at the start, and so of the changelogs
/// @param resized whether the partition count has ever changed, so that a customer may be in several partitions
/// @param caughtUp whether the generation has ever reached the end of the source topic
/// @param missedOffsets a lower bound on the number of offsets that retention deleted before they were read
/// @param forced whether an operator accepted that this generation counts fewer orders than its predecessor
/// @param topicIds the ids of the topics that the generation depends on, by name, as first seen
public record Generation(
        int number,
        int partitions,
        boolean resized,
        boolean caughtUp,
        long missedOffsets,
        // Records written by an earlier release lack the following two fields.
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean forced,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> topicIds) {
    private static final String PREFIX = "order-insights-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,9})(-[a-z]+-changelog)?");

    static String applicationId(int number) {
        return PREFIX + number;
    }

    /// Returns the generation number in the name of a changelog topic or directory, or empty for other names.
    static Optional<Integer> numberIn(String name) {
        return Optional.of(NAME.matcher(name)).filter(Matcher::matches).map(found -> Integer.valueOf(found.group(1)));
    }

    Generation with(boolean caughtUp, long missedOffsets) {
        return new Generation(number, partitions, resized, caughtUp, missedOffsets, forced, topicIds);
    }

    /// Returns a copy that also has the ids of this generation's topics that were not yet recorded.
    ///
    /// @param present the ids of the cluster's topics, by name
    Generation having(Map<String, String> present) {
        var own = new TreeMap<>(present);
        own.keySet().removeIf(topic -> !reliesOn(topic));
        return merge(new Generation(number, partitions, resized, caughtUp, missedOffsets, forced, own));
    }

    /// Merges a later record monotonically, because instances write to the generation log without a lock.
    Generation merge(Generation later) {
        var ids = new TreeMap<>(later.topicIds);
        if (!isCopied(later.topicIds)) {
            ids.putAll(topicIds);
        }
        return new Generation(
                number,
                partitions,
                resized,
                caughtUp || later.caughtUp,
                Math.max(missedOffsets, later.missedOffsets),
                forced || later.forced,
                ids);
    }

    /// Returns the sorted names of this generation's topics that were deleted and recreated.
    List<String> replacedIn(Map<String, String> present) {
        return topicIds.keySet().stream()
                .filter(topic -> !isCopied(present) && differs(topic, present))
                .sorted()
                .toList();
    }

    private boolean reliesOn(String topic) {
        return topic.equals(InsightsTopology.SOURCE)
                || topic.equals(GenerationLog.TOPIC)
                || numberIn(topic).equals(Optional.of(number));
    }

    /// Whether the ids are from a copy of the cluster, where even the generation log has a new id.
    private boolean isCopied(Map<String, String> present) {
        return differs(GenerationLog.TOPIC, present);
    }

    private boolean differs(String topic, Map<String, String> present) {
        String known = topicIds.get(topic);
        return known != null && !known.equals(present.getOrDefault(topic, known));
    }
}
