package io.highwater.broker.server.gauges;

import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.replication.ReplicationState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Replication gauges for the partitions that this node leads.
public final class ReplicationGauges {
    private static final long TIMEOUT_SECONDS = 5;

    private final Node node;

    public ReplicationGauges(Node node) {
        this.node = node;
    }

    public void register(MetricRegistry registry) {
        registry.gauge(
                "highwater_partitions_under_replicated",
                "Partitions led by this node that lack a replica in sync.",
                () -> count(ReplicationState::isUnderReplicated));
        registry.gauge(
                "highwater_partitions_under_min_isr",
                "Partitions led by this node that take no acks=all, because too few replicas are in sync.",
                () -> count(ReplicationState::isUnderMinInSync));
        registry.gauge(
                "highwater_partitions_leaderless", "Partitions of the cluster without a leader.", this::leaderless);
        registry.gauge(
                "highwater_replica_lag_records",
                "Records that a follower lacks in the partition where it lacks most of those led by this node.",
                this::lags);
    }

    private List<ReplicationState> states() {
        return node
                .partitions()
                .survey(node.shards().first(), ReplicationState::of)
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<Sample> count(Predicate<ReplicationState> predicate) {
        return List.of(Sample.of((double) states().stream().filter(predicate).count()));
    }

    private List<Sample> leaderless() {
        return List.of(Sample.of((double) node.metadata().image().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leader() == PartitionImage.NO_LEADER)
                .count()));
    }

    private List<Sample> lags() {
        Map<Integer, Long> largest = new TreeMap<>();
        states().forEach(state -> state.lags().forEach((replica, lag) -> largest.merge(replica, lag, Math::max)));
        return largest.entrySet().stream()
                .map(lag -> new Sample("replica=\"%s\"".formatted(lag.getKey()), lag.getValue()))
                .toList();
    }
}
