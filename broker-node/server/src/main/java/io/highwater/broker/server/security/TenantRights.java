package io.highwater.broker.server.security;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.wire.Namespace;
import java.util.Optional;

/// The permissions of a tenant's user. They are confined to the tenant's namespace, and exclude the cluster resource.
///
/// @param inside authorizes the tenant's resources, by their unqualified names
/// @param outside denies everything, and logs the denial
record TenantRights(Tenant.Member member, Rights inside, Rights outside) implements Rights {
    /// Limits name lengths, because a group's id is repeated for each config and partition in shared logs.
    private static final int MAX_NAME_LENGTH = 1_000;

    @Override
    public boolean has(AclOperation operation, ResourceType type, String name) {
        return owns(type, name) && inside.has(operation, type, namespace().unqualify(name));
    }

    @Override
    public boolean allow(AclOperation operation, ResourceType type, String name) {
        return owns(type, name)
                ? inside.allow(operation, type, namespace().unqualify(name))
                : outside.allow(operation, type, name);
    }

    @Override
    public boolean hasOnAny(AclOperation operation, ResourceType type) {
        return member.tenant().isActive() && type.isNamespaced() && inside.hasOnAny(operation, type);
    }

    @Override
    public Optional<Tenant> tenant() {
        return Optional.of(member.tenant());
    }

    @Override
    public boolean isTenantAdmin() {
        return member.tenant().isActive() && member.isAdmin();
    }

    @Override
    public Namespace namespace() {
        return member.tenant().namespace();
    }

    private boolean owns(ResourceType type, String name) {
        return member.tenant().isActive()
                && type.isNamespaced()
                && name.length() - namespace().prefix().length() <= MAX_NAME_LENGTH
                && (type == ResourceType.TOPIC
                        ? namespace().containsTopic(name)
                        : namespace().contains(name));
    }
}
