package io.highwater.broker.core.group.assignor;

import io.highwater.broker.core.group.state.Topic;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Topics that have the same subscribers, so that any of their partitions can go to any of these.
///
/// @param audiences which of all audiences subscribe, by index
record Pool(List<Topic> topics, BitSet audiences) {
    /// In the order of their first topic's name.
    static List<Pool> of(List<Audience> all) {
        var subscribers = new TreeMap<Topic, BitSet>(Comparator.comparing(Topic::name));
        for (var index = 0; index < all.size(); index++) {
            for (var topic : all.get(index).topics()) {
                subscribers.computeIfAbsent(topic, _ -> new BitSet()).set(index);
            }
        }
        var pools = new LinkedHashMap<BitSet, Pool>();
        subscribers.forEach(
                (topic, audiences) -> pools.computeIfAbsent(audiences, _ -> new Pool(new ArrayList<>(), audiences))
                        .topics
                        .add(topic));
        return List.copyOf(pools.values());
    }

    Stream<Audience.Candidate> members(List<Audience> all) {
        return audiences.stream().mapToObj(all::get).flatMap(audience -> audience.members().stream());
    }

    /// Topic by topic.
    Stream<Partition> partitions() {
        return topics.stream()
                .flatMap(topic ->
                        IntStream.range(0, topic.partitionCount()).mapToObj(index -> new Partition(topic.id(), index)));
    }
}
