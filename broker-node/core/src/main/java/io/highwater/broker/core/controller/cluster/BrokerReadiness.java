package io.highwater.broker.core.controller.cluster;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import java.util.Optional;

/// Whether the cluster can count on a broker, so that another one may stop.
public final class BrokerReadiness {
    private static final int NAMED = 10;

    private BrokerReadiness() {}

    /// What the broker lacks, in words for an operator; empty when it is in service and in sync. Replicas that a
    /// reassignment is still adding do not count, because nothing relies on them yet.
    public static Optional<String> problem(MetadataImage image, int brokerId) {
        var broker = image.brokers().get(brokerId);
        if (broker == null || !broker.isActive()) {
            return Optional.of("this broker is fenced or stopping");
        }
        var behind = image.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> isBehind(partition, brokerId))
                        .map(partition -> topic.name() + "-" + partition.partition()))
                .toList();
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of("%s replicas are not in sync: %s"
                        .formatted(behind.size(), behind.stream().limit(NAMED).toList()));
    }

    private static boolean isBehind(PartitionImage partition, int broker) {
        var isInSync = partition.hasLeader() && partition.isr().contains(broker);
        return !isInSync && partition.settledReplicas().contains(broker);
    }
}
