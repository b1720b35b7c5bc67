package io.highwater.broker.core.group.assignor;

import io.highwater.broker.core.group.state.Topic;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/// Computes the assignment of [Assignor#RANGE].
final class RangeAssignor {
    /// Apache Kafka's member order, so that no partition moves when a group migrates from or to Kafka.
    private static final Comparator<SubscriptionGroup.Candidate> STATIC_FIRST = Comparator.comparing(
                    SubscriptionGroup.Candidate::instanceId, Comparator.nullsLast(Comparator.<String>naturalOrder()))
            .thenComparing(SubscriptionGroup.Candidate::id);

    private RangeAssignor() {}

    static void assign(List<SubscriptionGroup> subscriptionGroups, BiConsumer<Partition, String> give) {
        for (var pool : TopicPool.of(subscriptionGroups)) {
            var members = pool.members(subscriptionGroups).sorted(STATIC_FIRST).toList();
            pool.topics().forEach(topic -> assign(topic, members, give));
        }
    }

    private static void assign(
            Topic topic, List<SubscriptionGroup.Candidate> members, BiConsumer<Partition, String> give) {
        var each = topic.partitionCount() / members.size();
        var withOneMore = topic.partitionCount() % members.size();
        var next = 0;
        for (var rank = 0; next < topic.partitionCount(); rank++) {
            var end = next + each + (rank < withOneMore ? 1 : 0);
            while (next < end) {
                give.accept(new Partition(topic.id(), next++), members.get(rank).id());
            }
        }
    }
}
