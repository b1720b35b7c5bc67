package io.highwater.runner.tenant;

import io.highwater.runner.PlatformException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A set of changes to a tenant, applied atomically.
///
/// @param admins the users to add with all permissions within the tenant
/// @param users the users to add with the permissions of the tenant's ACLs
/// @param removed the users to remove, which are then locked
/// @param properties the settings by key suffix; an empty value removes a setting
public record TenantChanges(
        List<String> admins, List<String> users, List<String> removed, Map<String, String> properties) {
    /// @throws PlatformException when a user is named twice
    public TenantChanges {
        var named = new HashSet<String>();
        for (String user :
                Stream.of(admins, users, removed).flatMap(List::stream).toList()) {
            if (!named.add(user)) {
                throw new PlatformException("the user '%s' is named twice".formatted(user));
            }
        }
    }

    public List<String> added() {
        return Stream.concat(admins.stream(), users.stream()).toList();
    }
}
