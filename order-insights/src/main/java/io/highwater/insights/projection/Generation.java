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

/// One reading of the log from its beginning, with a group, changelogs and a folder of its own.
///
/// @param partitions    of the source topic when it began; its changelogs have as many
/// @param resized       whether that topic once had another number, so that a customer may be in several partitions
/// @param caughtUp      whether it has once reached the end of the log
/// @param missedOffsets how much retention deleted before it was read, at least
/// @param forced        whether an operator accepted that it counts fewer orders than the one before
/// @param topicIds      of the topics that it relies on, by name, as they were first seen
public record Generation(
        int number,
        int partitions,
        boolean resized,
        boolean caughtUp,
        long missedOffsets,
        // Records of an earlier release lack these two.
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean forced,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> topicIds) {
    private static final String PREFIX = "order-insights-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,9})(-[a-z]+-changelog)?");

    static String applicationId(int number) {
        return PREFIX + number;
    }

    /// The generation that a changelog or a folder belongs to.
    static Optional<Integer> numberIn(String name) {
        return Optional.of(NAME.matcher(name)).filter(Matcher::matches).map(found -> Integer.valueOf(found.group(1)));
    }

    Generation with(boolean caughtUp, long missedOffsets) {
        return new Generation(number, partitions, resized, caughtUp, missedOffsets, forced, topicIds);
    }

    /// With the ids of those of its topics that it had not seen yet.
    ///
    /// @param present the ids of the cluster's topics, by name
    Generation having(Map<String, String> present) {
        var own = new TreeMap<>(present);
        own.keySet().removeIf(topic -> !reliesOn(topic));
        return merge(new Generation(number, partitions, resized, caughtUp, missedOffsets, forced, own));
    }

    /// Instances write without a lock, so a later record never takes anything back.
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

    /// Those of its topics that were deleted and created again, sorted.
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

    /// On a copy of the cluster every topic has another id, also the one that holds this record.
    private boolean isCopied(Map<String, String> present) {
        return differs(GenerationLog.TOPIC, present);
    }

    private boolean differs(String topic, Map<String, String> present) {
        String known = topicIds.get(topic);
        return known != null && !known.equals(present.getOrDefault(topic, known));
    }
}
