package io.highwater.broker.server.security;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.logging.DenialLog;
import io.highwater.broker.settings.Settings;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Decides what a client may do, as Apache Kafka's `StandardAuthorizer` does.
///
/// Thread-safety: any thread.
public final class Authorizer {
    private final boolean isEnabled;
    private final Set<String> superUsers;
    private final boolean allowsWithoutAcl;
    private final Supplier<MetadataImage> image;
    private final DenialLog denials;

    /// @param image the committed metadata; until there is some, only super users have rights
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

    /// The rights for one request. Later changes of ACLs do not affect them.
    public Rights rights(Principal principal, InetAddress address, ApiKey api) {
        if (!isEnabled || superUsers.contains(principal.toString())) {
            return Rights.ALL;
        }
        MetadataImage now = image.get();
        return new AclRights(
                principal.toString(),
                address,
                api,
                now.security().acls(),
                allowsWithoutAcl && !now.features().isEmpty(),
                denials);
    }
}
