package io.highwater.broker.core.group.assignor;

import io.highwater.broker.protocol.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A partition, identified by topic id, so that a deleted and recreated topic has different partitions.
public record Partition(Uuid topicId, int index) implements Comparable<Partition> {
    @Override
    public int compareTo(Partition other) {
        var byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(index, other.index);
    }

    /// Groups the partition indexes by topic, keeping their order, as protocol messages list them.
    public static <T> List<T> byTopic(Collection<Partition> partitions, BiFunction<Uuid, List<Integer>, T> topic) {
        var indexes = new LinkedHashMap<Uuid, List<Integer>>();
        partitions.forEach(one ->
                indexes.computeIfAbsent(one.topicId, _ -> new ArrayList<>()).add(one.index));
        return indexes.entrySet().stream()
                .map(one -> topic.apply(one.getKey(), one.getValue()))
                .toList();
    }

    /// Flattens a message's per-topic lists of partition indexes into a set; the inverse of `byTopic`.
    public static <T> SortedSet<Partition> of(
            List<T> topics, Function<T, Uuid> id, Function<T, List<Integer>> indexes) {
        var partitions = new TreeSet<Partition>();
        for (var topic : topics) {
            var topicId = id.apply(topic);
            indexes.apply(topic).forEach(index -> partitions.add(new Partition(topicId, index)));
        }
        return partitions;
    }
}
