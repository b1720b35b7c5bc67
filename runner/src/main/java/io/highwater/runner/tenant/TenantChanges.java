package io.highwater.runner.tenant;

import io.highwater.runner.PlatformException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What to change about a tenant, all or nothing.
///
/// @param admins     users that may do everything within it
/// @param users      users that may do what its ACLs allow
/// @param removed    users that are locked from now on
/// @param properties by the end of their key; the empty value removes one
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
