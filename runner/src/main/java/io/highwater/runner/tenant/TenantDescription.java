package io.highwater.runner.tenant;

import java.util.List;
import java.util.Map;

/// A tenant as the cluster's settings define it.
///
/// @param prefix     of its stored names
/// @param isDeleting whether its deletion was broken off
/// @param limits     by the end of their key, such as `max.partitions`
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
