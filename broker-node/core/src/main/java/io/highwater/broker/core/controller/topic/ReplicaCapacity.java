package io.highwater.broker.core.controller.topic;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import java.util.Optional;

/// How many more replicas the brokers can hold. Without this limit, a client that creates topics in a loop would end
/// every broker, and again after each restart.
final class ReplicaCapacity {
    private final int maxPerBroker;
    private long left;

    ReplicaCapacity(MetadataImage image, int maxPerBroker) {
        var present = image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(partition -> partition.replicas().size())
                .sum();
        this.maxPerBroker = maxPerBroker;
        this.left = (long) maxPerBroker * image.brokers().size() - present;
    }

    /// Takes the room, unless there is too little.
    Optional<ApiError> take(int replicas) {
        if (replicas > left) {
            return Optional.of(new ApiError(
                    ErrorCode.POLICY_VIOLATION,
                    "%s replicas are asked for, and there is room for %s: a broker holds at most %s (highwater.max.replicas.per.broker)."
                            .formatted(replicas, Math.max(left, 0), maxPerBroker)));
        }
        left -= replicas;
        return Optional.empty();
    }
}
