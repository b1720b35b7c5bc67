package io.highwater.broker.server.gauges;

import static io.highwater.broker.server.metrics.Sample.label;

import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.highwater.broker.server.metrics.Family;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.cluster.EndOffsets;
import io.highwater.broker.server.runtime.peer.Peers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Lag gauges for the groups that this node coordinates, also under the names of `kafka_exporter`. Reading blocks on
/// the shards, and on the leaders of partitions without a local replica.
public record GroupGauges(Node node, Peers peers) {
    private static final String LAG =
            "Records that a group has not committed yet. At most %s lines, those with the largest lag.";
    private static final int MAX_LINES = 10_000;

    /// With the longest names, 10,000 lines take 3 MB, and several copies of the page must fit into a small heap.
    private static final int MAX_EXPORTER_LINES = 2_000;

    private record Commit(String group, TopicPartition id, long offset) {
        Sample sample(String groupLabel, long value) {
            return new Sample(
                    String.join(
                            ",",
                            label(groupLabel, group),
                            label("topic", id.topic()),
                            label("partition", Integer.toString(id.partition()))),
                    (double) value);
        }
    }

    public List<Family> read() {
        List<OffsetFetchResponseGroup> groups = groups();
        List<Commit> commits = groups.stream().flatMap(GroupGauges::commits).toList();
        Map<TopicPartition, Long> ends = ends(commits);
        ToLongFunction<Commit> lag = commit -> Math.max(0, ends.getOrDefault(commit.id, 0L) - commit.offset);
        List<Commit> shown =
                commits.stream().filter(commit -> ends.containsKey(commit.id)).toList();

        return List.of(
                Family.gauge("highwater_groups", "Consumer groups.", List.of(Sample.of(groups.size()))),
                Family.gauge(
                        "highwater_consumer_lag_records",
                        LAG.formatted(MAX_LINES),
                        samples(shown, "group", lag, MAX_LINES)),
                Family.gauge(
                        "kafka_consumergroup_lag",
                        LAG.formatted(MAX_EXPORTER_LINES),
                        samples(shown, "consumergroup", lag, MAX_EXPORTER_LINES)),
                Family.gauge(
                        "kafka_consumergroup_current_offset",
                        "Committed offsets.",
                        samples(shown, "consumergroup", Commit::offset, MAX_EXPORTER_LINES)));
    }

    private static List<Sample> samples(
            List<Commit> commits, String groupLabel, ToLongFunction<Commit> value, int most) {
        return Sample.largest(
                commits.stream()
                        .map(commit -> commit.sample(groupLabel, value.applyAsLong(commit)))
                        .toList(),
                most);
    }

    private List<OffsetFetchResponseGroup> groups() {
        var byCoordinator = node.groups()
                .<List<OffsetFetchResponseGroup>>readAll(node.shards().first(), GroupGauges::groups, _ -> List.of());
        return NodeGauges.await(byCoordinator).stream().flatMap(List::stream).toList();
    }

    private static List<OffsetFetchResponseGroup> groups(GroupCoordinator coordinator) {
        return coordinator.listGroups(List.of(), List.of()).stream()
                .map(group -> coordinator.fetchOffsets(
                        new OffsetFetchRequestGroup().groupId(group.groupId()).topics(null), false))
                .toList();
    }

    private static Stream<Commit> commits(OffsetFetchResponseGroup group) {
        return group.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.committedOffset() >= 0)
                        .map(partition -> new Commit(
                                group.groupId(),
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                partition.committedOffset())));
    }

    /// Returns the partitions' high watermarks, omitting those whose leader does not respond.
    private Map<TopicPartition, Long> ends(List<Commit> commits) {
        var ends = new HashMap<TopicPartition, Long>();
        NodeGauges.await(node.partitions()
                        .survey(node.shards().first(), partition -> Map.of(partition.id(), partition.highWatermark())))
                .forEach(ends::putAll);
        var elsewhere = commits.stream()
                .map(Commit::id)
                .filter(id -> !ends.containsKey(id))
                .toList();
        ends.putAll(NodeGauges.await(
                new EndOffsets(node.metadata(), peers).ask(node.shards().first(), elsewhere)));
        return ends;
    }
}
