package io.highwater.broker.core.controller.cluster;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import java.util.Optional;

/// Checks whether a broker is active and in sync, so that another broker can safely be stopped.
public final class BrokerReadiness {
    private static final int NAMED = 10;

    private BrokerReadiness() {}

    /// Returns a message for the operator on why the broker is not ready, or empty if it is active and in sync.
    /// Replicas that a reassignment is still adding are ignored, because nothing relies on them yet.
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
