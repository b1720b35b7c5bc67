package io.highwater.broker.core.controller.config;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.core.controller.image.TenantLimit;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.settings.Settings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validates changes to the [TenantKeys].
///
/// @param changes the new values by key; null removes a key
record TenantValidator(ControllerSettings settings, MetadataImage image, Map<String, @Nullable String> changes) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
    private static final int MAX_USER_LENGTH = 512;

    /// Returns the error message for the first invalid change, or empty if all are valid.
    Optional<String> problem() {
        return changes.keySet().stream()
                .flatMap(key -> TenantKeys.property(key)
                        .flatMap(property -> checkProperty(property, changes.get(key)))
                        .or(() -> TenantKeys.user(key).flatMap(user -> checkUser(user, changes.get(key))))
                        .stream())
                .findFirst();
    }

    private Optional<String> checkProperty(TenantKeys.Property property, @Nullable String value) {
        String tenant = property.tenant();
        if (value == null) {
            boolean isEssential = List.of(TenantKeys.STATE, TenantKeys.PREFIX).contains(property.name());
            return problemIf(
                    isEssential && (exists(tenant) || willBeActive(tenant)),
                    "Tenant '%s' needs its %s. To delete the tenant with its topics, set its state to deleted."
                            .formatted(tenant, property.name()));
        }
        if (!NAME.matcher(tenant).matches()) {
            return Optional.of(
                    "The name of a tenant has 1 to 32 lower-case ASCII letters, digits and '-', and does not begin with '-'.");
        }
        if (property.name().equals(TenantKeys.STATE)) {
            return switch (value) {
                case TenantKeys.ACTIVE -> checkCreation(tenant);
                case TenantKeys.DELETED -> checkDeletion(tenant);
                default -> Optional.of("The state of a tenant can be set to active or deleted.");
            };
        }
        return checkActive(tenant)
                .or(() -> property.name().equals(TenantKeys.PREFIX)
                        ? checkPrefix(tenant, value)
                        : checkLimit(property.name(), value));
    }

    private Optional<String> checkCreation(String tenant) {
        if (Settings.AUTHORIZER.in(settings.staticBrokerConfig()).isEmpty()) {
            return Optional.of(
                    "Tenants need logins and an authorizer: set authorizer.class.name and super.users on all nodes.");
        }
        if (state(tenant).equals(TenantKeys.DELETING)) {
            return Optional.of("Tenant '%s' is partly deleted. Delete it again first.".formatted(tenant));
        }
        return image.brokers().values().stream()
                .filter(broker -> !broker.features().containsKey(Features.TENANTS))
                .findFirst()
                .map(broker ->
                        "Broker %s does not know tenants. Upgrade or unregister it first.".formatted(broker.id()));
    }

    private Optional<String> checkDeletion(String name) {
        Optional<Tenant> tenant = image.tenants().named(name);
        if (tenant.isEmpty()) {
            return checkActive(name);
        }
        return problemIf(changes.size() > 1, "A request that deletes a tenant can change nothing else about tenants.")
                .or(() -> problemIf(
                        !settings.deleteTopicsEnabled()
                                && image.withTopicsOf(tenant.get().namespace()).partitionCount() > 0,
                        "Tenant '%s' has topics, and delete.topic.enable is false.".formatted(name)));
    }

    private Optional<String> checkPrefix(String tenant, String prefix) {
        return problemIf(exists(tenant), "The prefix of a tenant cannot be changed.")
                .or(() -> problemIf(
                        !TenantKeys.isPrefixOf(tenant, prefix),
                        "The prefix must have the form %s.1a2b3c4d. with eight hexadecimal digits.".formatted(tenant)));
    }

    private static Optional<String> checkLimit(String key, String value) {
        Optional<TenantLimit> limit = TenantLimit.withKey(key);
        if (limit.isEmpty()) {
            return Optional.of("A tenant has no setting '%.100s'. Its limits are %s."
                    .formatted(
                            key,
                            Arrays.stream(TenantLimit.values())
                                    .map(TenantLimit::key)
                                    .toList()));
        }
        return problemIf(
                limit.get().parse(value).isEmpty(),
                "%s must be %s.".formatted(key, limit.get().allowed()));
    }

    private Optional<String> checkUser(String user, @Nullable String value) {
        if (value == null) {
            return Optional.empty();
        }
        if (user.isBlank() || user.length() > MAX_USER_LENGTH || user.equals("*")) {
            return Optional.of(
                    "The name of a user has 1 to %s characters, and is no wildcard.".formatted(MAX_USER_LENGTH));
        }
        if (value.equals(TenantKeys.LOCKED) && image.tenants().member(user).isPresent()) {
            return Optional.empty();
        }
        if (user.equals(Budget.ANONYMOUS) || isSuperUser(user)) {
            return Optional.of("'%s' cannot be in a tenant: super users and ANONYMOUS belong to the whole cluster."
                    .formatted(user));
        }
        Optional<String> wanted = TenantKeys.assignment(value).map(TenantKeys.Assignment::tenant);
        if (wanted.isEmpty()) {
            return problemIf(!value.equals(TenantKeys.LOCKED), "A user is member:TENANT, admin:TENANT or locked.");
        }
        return checkActive(wanted.get())
                .or(() -> image.tenants()
                        .member(user)
                        .map(Tenant.Member::tenant)
                        .filter(current -> current.isActive() && !current.name().equals(wanted.get()))
                        .map(current ->
                                "User '%s' is in tenant '%s'. Remove it there first.".formatted(user, current.name())));
    }

    private boolean isSuperUser(String user) {
        return Arrays.stream(
                        Settings.SUPER_USERS.in(settings.staticBrokerConfig()).split(";", -1))
                .anyMatch(principal -> principal.strip().equals("User:" + user));
    }

    private Optional<String> checkActive(String tenant) {
        return problemIf(!willBeActive(tenant), "There is no tenant '%.100s'.".formatted(tenant));
    }

    private boolean willBeActive(String tenant) {
        return TenantKeys.ACTIVE.equals(changes.getOrDefault(TenantKeys.of(tenant, TenantKeys.STATE), state(tenant)));
    }

    private boolean exists(String tenant) {
        return image.tenants().named(tenant).isPresent() && !state(tenant).equals(TenantKeys.DELETED);
    }

    private String state(String tenant) {
        return image.config(ConfigResource.allBrokers()).getOrDefault(TenantKeys.of(tenant, TenantKeys.STATE), "");
    }

    private static Optional<String> problemIf(boolean isWrong, String problem) {
        return isWrong ? Optional.of(problem) : Optional.empty();
    }
}
