package io.highwater.broker.core.controller.topic;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantLimit;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// How many more replicas the brokers can hold, and how many more partitions each tenant may have. Without this limit,
/// a client that creates topics in a loop would end every broker, and again after each restart.
final class ReplicaCapacity {
    private final int maxPerBroker;
    private long left;
    private final MetadataImage image;

    /// Of the tenants that the request has named so far, with what it has added.
    private final Map<String, Long> partitionsByTenant = new HashMap<>();

    ReplicaCapacity(MetadataImage image, int maxPerBroker) {
        var present = image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(partition -> partition.replicas().size())
                .sum();
        this.image = image;
        this.maxPerBroker = maxPerBroker;
        this.left = (long) maxPerBroker * image.brokers().size() - present;
    }

    /// Takes the room, unless there is too little.
    Optional<ApiError> take(String topic, int partitions, int replicas) {
        Optional<Tenant> tenant = image.tenants().containing(topic).filter(_ -> partitions > 0);
        Optional<ApiError> refusal = tenant.flatMap(owner -> check(owner, partitions));
        if (refusal.isPresent()) {
            return refusal;
        }
        if (replicas > left) {
            return Optional.of(new ApiError(
                    ErrorCode.POLICY_VIOLATION,
                    "%s replicas are asked for, and there is room for %s: a broker holds at most %s (highwater.max.replicas.per.broker)."
                            .formatted(replicas, Math.max(left, 0), maxPerBroker)));
        }
        left -= replicas;
        tenant.ifPresent(owner -> partitionsByTenant.merge(owner.name(), (long) partitions, Long::sum));
        return Optional.empty();
    }

    private Optional<ApiError> check(Tenant tenant, int partitions) {
        if (!tenant.isActive()) {
            return Optional.of(new ApiError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, "The tenant has been deleted."));
        }
        long present = partitionsByTenant.computeIfAbsent(
                tenant.name(), _ -> image.withTopicsOf(tenant.namespace()).partitionCount());
        return tenant.limit(TenantLimit.PARTITIONS)
                .filter(max -> present + partitions > max)
                .map(max -> new ApiError(
                        ErrorCode.POLICY_VIOLATION,
                        "Tenant '%s' has %s partitions and asks for %s more; it may have %s (max.partitions)."
                                .formatted(tenant.name(), present, partitions, max)));
    }
}
