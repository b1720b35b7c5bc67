package io.highwater.broker.server.gauges;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.raft.Standing;
import io.highwater.broker.server.metrics.KafkaMetric;
import io.highwater.broker.server.metrics.KafkaName;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.quorum.QuorumStatus;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Quorum and cluster membership gauges, read on each scrape. Reading blocks, so only the HTTP thread may do it.
public record QuorumGauges(QuorumController host, MetadataCache metadata) {
    private static final long TIMEOUT_SECONDS = 5;

    public void register(MetricRegistry registry) {
        registry.kafka(this::asKafka);
        registry.gauge(
                "highwater_controller_active",
                "Whether this node is the active controller, 1, or not, 0.",
                () -> List.of(Sample.of(host.isActive() ? 1 : 0)));
        gauge(
                registry,
                "leader",
                "Id of the node that leads the quorum, -1 for none.",
                status -> status.leaderId().orElse(-1));
        gauge(registry, "epoch", "Newest epoch of the quorum; grows with every election.", QuorumStatus::epoch);
        gauge(registry, "voters", "Nodes that vote.", status -> status.voters().size());
        gauge(registry, "high_watermark", "Committed records of the metadata log.", QuorumStatus::highWatermark);
        gauge(registry, "log_end_offset", "Records of the metadata log on this node.", QuorumStatus::nextOffset);
        registry.gauge(
                "highwater_quorum_standing",
                "Whether this node does its part in the quorum: 1 for its present state, else 0.",
                this::standing);
        registry.gauge("highwater_brokers", "Brokers of the cluster by state.", () -> {
            long active = metadata.image().brokers().values().stream()
                    .filter(BrokerImage::isActive)
                    .count();
            return List.of(
                    new Sample(Sample.label("state", "active"), active),
                    new Sample(
                            Sample.label("state", "fenced"),
                            metadata.image().brokers().size() - active));
        });
    }

    private List<Sample> standing() {
        Standing now = host.quorum().standing();
        return Stream.of(Standing.values())
                .map(one -> new Sample(Sample.label("state", one.name().toLowerCase(Locale.ROOT)), one == now ? 1 : 0))
                .toList();
    }

    /// Returns Kafka's controller metrics. Dashboards sum over nodes, so only the active one reports totals.
    private List<KafkaMetric> asKafka() {
        boolean isActive = host.isActive();
        MetadataImage image = isActive ? metadata.image() : MetadataImage.EMPTY;
        var partitions = image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
        var brokers = image.brokers().values();
        return List.of(
                controller("ActiveControllerCount", isActive ? 1 : 0),
                controller("ActiveBrokerCount", count(brokers, BrokerImage::isActive)),
                controller("FencedBrokerCount", count(brokers, broker -> !broker.isActive())),
                controller("GlobalTopicCount", image.topics().size()),
                controller("GlobalPartitionCount", partitions.size()),
                controller("OfflinePartitionsCount", count(partitions, partition -> !partition.hasLeader())),
                controller(
                        "PreferredReplicaImbalanceCount",
                        count(partitions, partition -> partition.replicas().indexOf(partition.leader()) != 0)));
    }

    private static KafkaMetric controller(String name, int value) {
        return new KafkaMetric.Gauge(new KafkaName("kafka.controller", "KafkaController", name), value);
    }

    private static <T> int count(Collection<T> all, Predicate<T> condition) {
        return (int) all.stream().filter(condition).count();
    }

    private void gauge(MetricRegistry registry, String name, String help, ToDoubleFunction<QuorumStatus> value) {
        registry.gauge("highwater_quorum_" + name, help, () -> List.of(Sample.of(value.applyAsDouble(status()))));
    }

    private QuorumStatus status() {
        return host.quorum()
                .status()
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
