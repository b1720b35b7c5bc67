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

    /// Asks without a line in the log: for filtering lists, and for the first of two rights that would do.
    boolean has(AclOperation operation, ResourceType type, String name);

    /// Empty for a client outside the tenants.
    default Optional<Tenant> tenant() {
        return Optional.empty();
    }

    /// Whether its tenant was deleted, or has removed it.
    default boolean isLocked() {
        return tenant().filter(tenant -> !tenant.isActive()).isPresent();
    }

    /// Whether the client administers its tenant.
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

    /// Whether a right on the cluster stands in for the right on one topic or group. Not logged.
    default boolean hasByCluster(AclOperation operation, ResourceType type, String name) {
        return has(operation);
    }

    /// Whether the operation is allowed on some resource of a type.
    default boolean hasOnAny(AclOperation operation, ResourceType type) {
        return has(operation, type, "*");
    }

    /// Asks for what the client has requested by name. A denial is logged.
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
