package io.highwater.runner.tenant;

import java.util.List;
import java.util.Map;

/// A tenant as the cluster's settings define it.
///
/// @param prefix the prefix of the tenant's stored resource names
/// @param isDeleting whether its deletion was interrupted
/// @param limits the limits by key suffix, such as `max.partitions`
public record TenantDescription(
        String name,
        String prefix,
        boolean isDeleting,
        List<String> admins,
        List<String> users,
        Map<String, String> limits) {
    public boolean hasUser(String user) {
        return admins.contains(user) || users.contains(user);
    }
}
