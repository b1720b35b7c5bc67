package io.highwater.broker.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A partition, identified by topic name and index.
///
/// @param partition the partition index, starting at 0
public record TopicPartition(String topic, int partition) {
    /// The numbers of the partitions of each topic, as messages list them. The order is kept.
    public static Map<String, List<Integer>> byTopic(Collection<TopicPartition> partitions) {
        var topics = new LinkedHashMap<String, List<Integer>>();
        partitions.forEach(each ->
                topics.computeIfAbsent(each.topic, _ -> new ArrayList<>()).add(each.partition));
        return topics;
    }

    /// Written by hand, as is [#hashCode]. Most maps have this key, and the generated methods of a record are
    /// linked at their first use, which would delay a start.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicPartition that && partition == that.partition && topic.equals(that.topic);
    }

    @Override
    public int hashCode() {
        // Scattered, because `Map.copyOf` takes quadratic time for overlapping runs of hashes.
        return topic.hashCode() + 0x9E3779B1 * partition;
    }

    /// The form of folder names and logs: `orders-3`.
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
