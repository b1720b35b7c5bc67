package io.highwater.broker.core.controller.image;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The config keys that define tenants. They are stored as cluster-wide broker defaults, where Apache Kafka preserves
/// unknown keys.
///
/// ```
/// highwater.tenant.NAME.state    active, deleting or deleted
/// highwater.tenant.NAME.prefix   NAME.1a2b3c4d.
/// highwater.tenant.NAME.former   the comma-separated prefixes of deleted tenants of this name
/// highwater.tenant.NAME.LIMIT    see TenantLimit
/// highwater.tenant-user.USER     member:NAME, admin:NAME or locked
/// ```
public final class TenantKeys {
    public static final String STATE = "state";
    public static final String PREFIX = "prefix";
    public static final String FORMER = "former";

    public static final String ACTIVE = "active";
    public static final String DELETING = "deleting";
    public static final String DELETED = "deleted";
    public static final String LOCKED = "locked";

    private static final String TENANT = "highwater.tenant.";
    private static final String USER = "highwater.tenant-user.";
    private static final Pattern ASSIGNMENT = Pattern.compile("(member|admin):(.+)");

    /// A parsed `highwater.tenant.NAME.PROPERTY` key.
    public record Property(String tenant, String name) {}

    /// The parsed value of a `highwater.tenant-user.USER` key.
    public record Assignment(String tenant, boolean isAdmin) {}

    private TenantKeys() {}

    public static boolean contains(String key) {
        return key.startsWith(TENANT) || key.startsWith(USER);
    }

    public static String of(String tenant, String property) {
        return TENANT + tenant + "." + property;
    }

    public static String ofUser(String user) {
        return USER + user;
    }

    /// Parses a tenant's config key, or returns empty for any other key.
    public static Optional<Property> property(String key) {
        if (!key.startsWith(TENANT)) {
            return Optional.empty();
        }
        String[] parts = key.substring(TENANT.length()).split("\\.", 2);
        return Optional.of(new Property(parts[0], parts.length > 1 ? parts[1] : ""));
    }

    /// Returns the user name in a user's config key, or empty for any other key.
    public static Optional<String> user(String key) {
        return key.startsWith(USER) ? Optional.of(key.substring(USER.length())) : Optional.empty();
    }

    /// Parses the value of a user's config key, or returns empty if it names no tenant.
    public static Optional<Assignment> assignment(String value) {
        Matcher parts = ASSIGNMENT.matcher(value);
        return parts.matches()
                ? Optional.of(new Assignment(parts.group(2), parts.group(1).equals("admin")))
                : Optional.empty();
    }

    public static boolean isPrefixOf(String tenant, String prefix) {
        return prefix.matches(Pattern.quote(tenant) + "\\.[0-9a-f]{8}\\.");
    }

    /// Returns the prefix of a stored name if it has the tenant format, whether or not that tenant exists.
    public static Optional<String> prefixOf(String name) {
        return Optional.of(prefixIn(name)).filter(prefix -> isPrefixOf(prefix.split("\\.", 2)[0], prefix));
    }

    /// Returns a stored name up to and including its second dot, or an empty string if it has none.
    static String prefixIn(String name) {
        return name.substring(0, name.indexOf('.', name.indexOf('.') + 1) + 1);
    }
}
