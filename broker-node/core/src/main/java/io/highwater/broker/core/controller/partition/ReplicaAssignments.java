package io.highwater.broker.core.controller.partition;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.metadata.PartitionRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Validates replica assignments, and builds the record of a new partition.
public final class ReplicaAssignments {
    private static final short PARTITION_VERSION = 2;

    private ReplicaAssignments() {}

    /// Validates a manual replica assignment.
    ///
    /// @param replicationFactor the required number of replicas, or 0 for any
    public static Optional<ApiError> check(
            MetadataImage image, int partition, List<Integer> replicas, int replicationFactor) {
        var refusal = checkBrokers(image, partition, replicas);
        if (refusal.isPresent()) {
            return refusal;
        }
        if (replicationFactor != 0 && replicas.size() != replicationFactor) {
            return invalid(
                    "The manual partition assignment includes a partition with %2$s replica(s), but this is not consistent with previous partitions, which have %3$s replica(s). It is partition %1$s."
                            .formatted(partition, replicas.size(), replicationFactor));
        }
        for (var broker : replicas) {
            var known = image.brokers().get(broker);
            if (known != null && !known.takesNewReplicas()) {
                return invalid(
                        "The manual partition assignment includes broker %s, but all its log directories are cordoned."
                                .formatted(broker));
            }
        }
        if (inSync(image, replicas).isEmpty()) {
            return invalid(
                    "All brokers specified in the manual partition assignment for partition %s are fenced or in controlled shutdown. They are %s; assign it to a running broker."
                            .formatted(partition, replicas));
        }
        return Optional.empty();
    }

    /// Checks that these are registered brokers, each named once.
    static Optional<ApiError> checkBrokers(MetadataImage image, int partition, List<Integer> replicas) {
        if (replicas.isEmpty()) {
            return invalid(
                    "The manual partition assignment includes an empty replica list. Name at least one broker for partition %s."
                            .formatted(partition));
        }
        for (int broker : replicas) {
            if (!image.brokers().containsKey(broker)) {
                return invalid(
                        "The manual partition assignment includes broker %2$s, but no such broker is registered. It is partition %1$s; registered are %3$s."
                                .formatted(partition, broker, image.brokers().keySet()));
            }
        }
        var seen = new HashSet<Integer>();
        return replicas.stream()
                .filter(broker -> !seen.add(broker))
                .findFirst()
                .flatMap(broker -> invalid(
                        "The manual partition assignment includes the broker %s more than once. It is partition %s."
                                .formatted(broker, partition)));
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message));
    }

    /// Returns the record of a new partition, whose first active replica is the leader.
    public static MetadataRecord record(MetadataImage image, Uuid topicId, int partition, List<Integer> replicas) {
        var isr = inSync(image, replicas);
        var record = new PartitionRecord()
                .partitionId(partition)
                .topicId(topicId)
                .replicas(replicas)
                .isr(isr)
                .leader(isr.getFirst())
                .leaderEpoch(0)
                .partitionEpoch(0)
                .directories(replicas.stream()
                        .map(broker -> directory(image, broker))
                        .toList());
        return new MetadataRecord(record, PARTITION_VERSION);
    }

    private static List<Integer> inSync(MetadataImage image, List<Integer> replicas) {
        return replicas.stream()
                .filter(broker -> Optional.ofNullable(image.brokers().get(broker))
                        .map(BrokerImage::isActive)
                        .orElse(false))
                .toList();
    }

    /// Returns the broker's only log directory, or the zero id if the broker has to choose one and report it.
    static Uuid directory(MetadataImage image, int broker) {
        var registered = image.brokers().get(broker);
        return registered != null && registered.logDirs().size() == 1
                ? registered.logDirs().getFirst()
                : Uuid.ZERO;
    }
}
