package io.highwater.broker.core.controller.security;

import io.highwater.broker.core.controller.security.ResourcePattern.PatternType;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.metadata.AccessControlEntryRecord;

/// One access control entry, together with its resource pattern.
///
/// @param principal `User:name`, or `User:*` for all users
/// @param host an IP address, a CIDR range, or `*`
public record Acl(
        ResourcePattern pattern, String principal, String host, AclOperation operation, Permission permission) {
    private static final String ALL_USERS = "User:*";

    /// The ACL permission type. The ordinal is the protocol code. `ANY` occurs only in filters.
    public enum Permission {
        UNKNOWN,
        ANY,
        DENY,
        ALLOW
    }

    public static Acl of(AccessControlEntryRecord record) {
        return new Acl(
                new ResourcePattern(
                        Codes.parse(ResourceType.values(), record.resourceType()),
                        Codes.parse(PatternType.values(), record.patternType()),
                        record.resourceName()),
                record.principal(),
                record.host(),
                Codes.parse(AclOperation.values(), record.operation()),
                Codes.parse(Permission.values(), record.permissionType()));
    }

    public AccessControlEntryRecord record(Uuid id) {
        return new AccessControlEntryRecord()
                .id(id)
                .resourceType(Codes.of(pattern.type()))
                .patternType(Codes.of(pattern.patternType()))
                .resourceName(pattern.name())
                .principal(principal)
                .host(host)
                .operation(Codes.of(operation))
                .permissionType(Codes.of(permission));
    }

    /// Returns a copy of this ACL with another resource name.
    public Acl withName(String name) {
        return new Acl(
                new ResourcePattern(pattern.type(), pattern.patternType(), name),
                principal,
                host,
                operation,
                permission);
    }

    public boolean allows() {
        return permission == Permission.ALLOW;
    }

    /// Whether this ACL applies to the client and the operation.
    boolean concerns(Acls.Client client, AclOperation wanted) {
        return (operation == wanted || operation == AclOperation.ALL || (allows() && operation.implies(wanted)))
                && (principal.equals(client.principal()) || principal.equals(ALL_USERS))
                && (host.equals(ResourcePattern.WILDCARD) || client.isAt(host));
    }
}
