package io.highwater.broker.server.gauges;

import io.highwater.broker.server.metrics.Family;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.RemoteTier;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// Tiered storage gauges by topic, for the partitions that this node leads. Reading blocks on the shards.
public record TierGauges(Node node) {
    private record Sizes(String topic, long remote, long waiting) {}

    public List<Family> read() {
        List<Sizes> all = NodeGauges.await(
                        node.partitions().survey(node.shards().first(), TierGauges::sizes))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        return List.of(
                Family.gauge("highwater_remote_log_bytes", "Bytes in the object store.", byTopic(all, Sizes::remote)),
                Family.gauge(
                        "highwater_remote_copy_lag_bytes",
                        "Bytes of closed segments that wait for their upload.",
                        byTopic(all, Sizes::waiting)));
    }

    private static Optional<Sizes> sizes(Partition partition) {
        if (!partition.isLeader()
                || !partition.isInUse()
                || !partition.tiering().isEnabled()) {
            return Optional.empty();
        }
        RemoteTier remote = partition.tiering().remote();
        long waiting =
                partition.log().tiering().closedBytesFrom(remote.endOffset().orElse(0));
        return Optional.of(new Sizes(partition.id().topic(), remote.sizeInBytes(), waiting));
    }

    private static List<Sample> byTopic(List<Sizes> all, ToLongFunction<Sizes> value) {
        return all.stream()
                .collect(Collectors.groupingBy(Sizes::topic, TreeMap::new, Collectors.summingLong(value)))
                .entrySet()
                .stream()
                .map(topic -> new Sample(
                        Sample.label("topic", topic.getKey()), topic.getValue().doubleValue()))
                .toList();
    }
}
