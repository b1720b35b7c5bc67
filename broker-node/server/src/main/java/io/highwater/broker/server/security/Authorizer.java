package io.highwater.broker.server.security;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantsImage;
import io.highwater.broker.core.controller.security.Acls;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.logging.DenialLog;
import io.highwater.broker.settings.Settings;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Determines a client's permissions, with the semantics of Apache Kafka's `StandardAuthorizer`.
///
/// Thread-safety: any thread.
public final class Authorizer {
    private final boolean isEnabled;
    private final Set<String> superUsers;
    private final boolean allowsWithoutAcl;
    private final Supplier<MetadataImage> image;
    private final DenialLog denials;

    /// @param image supplies the committed metadata; until it is loaded, only super users are authorized
    public Authorizer(BrokerConfig config, Supplier<MetadataImage> image, DenialLog denials) {
        this.isEnabled = !config.get(Settings.AUTHORIZER).isEmpty();
        this.superUsers = Arrays.stream(config.get(Settings.SUPER_USERS).split(";", -1))
                .map(String::strip)
                .collect(Collectors.toUnmodifiableSet());
        this.allowsWithoutAcl = config.get(Settings.ALLOW_EVERYONE);
        this.image = image;
        this.denials = denials;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    /// Returns the permissions for one request. Later ACL changes do not affect them.
    public Rights rights(Principal principal, InetAddress address, ApiKey api) {
        MetadataImage now = image.get();
        Optional<Tenant.Member> member = member(now, principal);
        if (member.isEmpty() && (!isEnabled || isSuperUser(principal))) {
            return Rights.ALL;
        }
        String user = principal.toString();
        boolean isOpen = allowsWithoutAcl && !now.features().isEmpty();
        if (member.isEmpty()) {
            return new AclRights(user, address, api, now.security().acls(), isOpen, now.tenants(), denials);
        }
        return new TenantRights(
                member.get(),
                member.get().isAdmin()
                        ? Rights.ALL
                        : new AclRights(
                                user, address, api, member.get().tenant().acls(), isOpen, TenantsImage.EMPTY, denials),
                new AclRights(user, address, api, Acls.NONE, false, TenantsImage.EMPTY, denials));
    }

    /// Returns the tenant membership. A super user has none, so an operator can always undo an assignment.
    private Optional<Tenant.Member> member(MetadataImage now, Principal principal) {
        return now.tenants().member(principal.name()).filter(_ -> !isSuperUser(principal));
    }

    private boolean isSuperUser(Principal principal) {
        return superUsers.contains(principal.toString());
    }
}
