package io.highwater.broker.server.security;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.Codes;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.wire.Namespace;
import java.util.Optional;

/// The permissions of the client of one request. Thread-safety: any thread.
public interface Rights {
    /// The permissions of super users, and of every client of a node without an authorizer.
    Rights ALL = (_, _, _) -> true;

    /// Checks a permission without logging a denial: for filtering lists, or if another permission also suffices.
    boolean has(AclOperation operation, ResourceType type, String name);

    /// Returns the client's tenant, if any.
    default Optional<Tenant> tenant() {
        return Optional.empty();
    }

    /// Whether the client's tenant was deleted, or has removed this user.
    default boolean isLocked() {
        return tenant().filter(tenant -> !tenant.isActive()).isPresent();
    }

    default boolean isTenantAdmin() {
        return false;
    }

    /// Returns the client's namespace. The other methods expect names in their stored, qualified form.
    default Namespace namespace() {
        return Namespace.ROOT;
    }

    /// Calls [#has] for the cluster resource.
    default boolean has(AclOperation operation) {
        return has(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /// Whether a cluster permission substitutes for the permission on a topic or group. A denial is not logged.
    default boolean hasByCluster(AclOperation operation, ResourceType type, String name) {
        return has(operation);
    }

    /// Whether the operation is allowed on at least one resource of a type.
    default boolean hasOnAny(AclOperation operation, ResourceType type) {
        return has(operation, type, "*");
    }

    /// Checks a permission on a resource that the client has named. A denial is logged.
    default boolean allow(AclOperation operation, ResourceType type, String name) {
        return has(operation, type, name);
    }

    /// Calls [#allow] for the cluster resource.
    default boolean allow(AclOperation operation) {
        return allow(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /// Returns the authorized operations on a resource, as a bit field indexed by operation code.
    default int bits(ResourceType type, String name) {
        int bits = 0;
        for (AclOperation operation : type.operations()) {
            bits |= has(operation, type, name) ? 1 << Codes.of(operation) : 0;
        }
        return bits;
    }

    /// Returns [#bits] for the cluster resource; 0 unless the client may describe the cluster.
    default int clusterBits() {
        return has(AclOperation.DESCRIBE) ? bits(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME) : 0;
    }
}
