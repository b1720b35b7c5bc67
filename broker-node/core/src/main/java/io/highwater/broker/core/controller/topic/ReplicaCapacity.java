package io.highwater.broker.core.controller.topic;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantLimit;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.Namespace;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Tracks how many more replicas the brokers can hold, and how many more partitions each tenant may have. Without this
/// limit, a client that creates topics in a loop would crash every broker, and again after each restart.
final class ReplicaCapacity {
    private final MetadataImage image;
    private final int maxPerBroker;
    private final long capacity;
    private long left;

    /// The counts of the tenants seen so far in the request, including the partitions that the request adds.
    private final Map<Namespace, Count> byTenant = new HashMap<>();

    private record Count(long partitions, long replicas) {
        static Count of(MetadataImage image) {
            var sizes = image.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .mapToLong(partition -> partition.replicas().size())
                    .summaryStatistics();
            return new Count(sizes.getCount(), sizes.getSum());
        }
    }

    ReplicaCapacity(MetadataImage image, int maxPerBroker) {
        this.image = image;
        this.maxPerBroker = maxPerBroker;
        this.capacity = (long) maxPerBroker * image.brokers().size();
        this.left = capacity - Count.of(image).replicas();
    }

    /// Reserves capacity for the replicas, or returns an error if there is too little.
    Optional<ApiError> take(String topic, int partitions, int replicas) {
        if (replicas > left) {
            return refuse(
                    "%s replicas are asked for, and there is room for %s: a broker holds at most %s (highwater.max.replicas.per.broker)."
                            .formatted(replicas, Math.max(left, 0), maxPerBroker));
        }
        Optional<ApiError> refusal = image.tenants()
                .containing(topic)
                .filter(_ -> partitions > 0)
                .flatMap(tenant -> takeShare(tenant, partitions, replicas));
        if (refusal.isEmpty()) {
            left -= replicas;
        }
        return refusal;
    }

    private Optional<ApiError> takeShare(Tenant tenant, int partitions, int replicas) {
        if (!tenant.isActive()) {
            return Optional.of(new ApiError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, "The tenant has been deleted."));
        }
        Count present =
                byTenant.computeIfAbsent(tenant.namespace(), namespace -> Count.of(image.withTopicsOf(namespace)));
        var wanted = new Count(present.partitions() + partitions, present.replicas() + replicas);
        long max = tenant.limit(TenantLimit.PARTITIONS).orElse(Long.MAX_VALUE);
        if (wanted.partitions() > max) {
            return refuse("Tenant '%s' has %s partitions and asks for %s more; it may have %s (max.partitions)."
                    .formatted(tenant.name(), present.partitions(), partitions, max));
        }
        if (!Budget.isFair(capacity, capacity - left + replicas, wanted.replicas())) {
            return refuse("Tenant '%s' would leave too few replicas for others (highwater.max.replicas.per.broker)."
                    .formatted(tenant.name()));
        }
        byTenant.put(tenant.namespace(), wanted);
        return Optional.empty();
    }

    private static Optional<ApiError> refuse(String message) {
        return Optional.of(new ApiError(ErrorCode.POLICY_VIOLATION, message));
    }
}
