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
    /// Groups the partition numbers by topic, as in protocol messages. Preserves the order.
    public static Map<String, List<Integer>> byTopic(Collection<TopicPartition> partitions) {
        var topics = new LinkedHashMap<String, List<Integer>>();
        partitions.forEach(each ->
                topics.computeIfAbsent(each.topic, _ -> new ArrayList<>()).add(each.partition));
        return topics;
    }

    /// Compares topic and partition. Written by hand, like [#hashCode], because most maps have this key and a
    /// record's generated methods are linked on first use, which would delay startup.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicPartition that && partition == that.partition && topic.equals(that.topic);
    }

    @Override
    public int hashCode() {
        // Scatter the hashes, because `Map.copyOf` takes quadratic time for overlapping runs of them.
        return topic.hashCode() + 0x9E3779B1 * partition;
    }

    /// Returns the form used in directory names and log messages, such as `orders-3`.
    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
