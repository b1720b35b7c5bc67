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

/// Topics that have the same subscribers, so that any of their partitions can be assigned to any of those members.
///
/// @param subscriptionGroups the indexes of the subscription groups that subscribe to the topics
record TopicPool(List<Topic> topics, BitSet subscriptionGroups) {
    /// Groups the topics into pools, ordered by the name of each pool's first topic.
    static List<TopicPool> of(List<SubscriptionGroup> all) {
        var subscribers = new TreeMap<Topic, BitSet>(Comparator.comparing(Topic::name));
        for (var index = 0; index < all.size(); index++) {
            for (var topic : all.get(index).topics()) {
                subscribers.computeIfAbsent(topic, _ -> new BitSet()).set(index);
            }
        }
        var pools = new LinkedHashMap<BitSet, TopicPool>();
        subscribers.forEach((topic, subscriptionGroups) -> pools.computeIfAbsent(
                        subscriptionGroups, _ -> new TopicPool(new ArrayList<>(), subscriptionGroups))
                .topics
                .add(topic));
        return List.copyOf(pools.values());
    }

    Stream<SubscriptionGroup.Candidate> members(List<SubscriptionGroup> all) {
        return subscriptionGroups.stream()
                .mapToObj(all::get)
                .flatMap(subscriptionGroup -> subscriptionGroup.members().stream());
    }

    /// Returns all partitions of the pool, topic by topic.
    Stream<Partition> partitions() {
        return topics.stream()
                .flatMap(topic ->
                        IntStream.range(0, topic.partitionCount()).mapToObj(index -> new Partition(topic.id(), index)));
    }
}
