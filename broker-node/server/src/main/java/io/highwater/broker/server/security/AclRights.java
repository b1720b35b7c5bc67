package io.highwater.broker.server.security;

import io.highwater.broker.core.controller.image.TenantsImage;
import io.highwater.broker.core.controller.security.Acl;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.Acls;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.server.logging.DenialLog;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/// The ACL-based permissions of a client that is not a super user.
///
/// @param allowsWithoutAcl whether access is allowed to a resource that no ACL covers
/// @param otherTenants the tenants whose resources are denied, regardless of ACLs
record AclRights(
        String principal,
        InetAddress address,
        ApiKey api,
        Acls acls,
        boolean allowsWithoutAcl,
        TenantsImage otherTenants,
        DenialLog denials)
        implements Rights, Acls.Client {
    @Override
    public boolean isAt(String host) {
        return AddressRange.parse(host).filter(range -> range.contains(address)).isPresent();
    }

    @Override
    public boolean has(AclOperation operation, ResourceType type, String name) {
        return !isOfOtherTenant(type, name)
                && acls.decisive(this, operation, type, name)
                        .map(Acl::allows)
                        .orElseGet(() -> allowsWithoutAcl && !acls.cover(type, name));
    }

    @Override
    public boolean hasByCluster(AclOperation operation, ResourceType type, String name) {
        return has(operation) && !isOfOtherTenant(type, name);
    }

    @Override
    public boolean hasOnAny(AclOperation operation, ResourceType type) {
        return Rights.super.hasOnAny(operation, type) || acls.allowAny(this, operation, type);
    }

    @Override
    public boolean allow(AclOperation operation, ResourceType type, String name) {
        boolean isAllowed = has(operation, type, name);
        if (!isAllowed) {
            denials.add(() -> denial(operation, type, name));
        }
        return isAllowed;
    }

    private boolean isOfOtherTenant(ResourceType type, String name) {
        return type.isNamespaced() && otherTenants.containing(name).isPresent();
    }

    /// Formats a denial in Apache Kafka's wording, which alert rules match.
    private String denial(AclOperation operation, ResourceType type, String name) {
        String kind = Arrays.stream(type.name().split("_", -1))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        String rule = isOfOtherTenant(type, name)
                ? "TenantIsolation"
                : acls.decisive(this, operation, type, name).map(Acl::toString).orElse("DefaultDeny");
        return "Principal = %s is Denied operation = %s from host = %s on resource = %s:LITERAL:%.255s for request = %s based on rule %s"
                .formatted(principal, operation, address.getHostAddress(), kind, name, api.apiName(), rule);
    }
}
