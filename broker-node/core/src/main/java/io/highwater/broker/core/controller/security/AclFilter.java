package io.highwater.broker.core.controller.security;

import io.highwater.broker.core.controller.security.ResourcePattern.PatternType;
import io.highwater.broker.protocol.message.DeleteAclsRequest;
import io.highwater.broker.protocol.message.DescribeAclsRequest;
import org.jspecify.annotations.Nullable;

/// Selects ACLs to list or to delete. A null string or the constant `ANY` matches every value.
public record AclFilter(
        ResourceType type,
        PatternType patternType,
        @Nullable String name,
        @Nullable String principal,
        @Nullable String host,
        AclOperation operation,
        Acl.Permission permission) {
    public static AclFilter of(DeleteAclsRequest.DeleteAclsFilter filter) {
        return new AclFilter(
                Codes.parse(ResourceType.values(), filter.resourceTypeFilter()),
                Codes.parse(PatternType.values(), filter.patternTypeFilter()),
                filter.resourceNameFilter(),
                filter.principalFilter(),
                filter.hostFilter(),
                Codes.parse(AclOperation.values(), filter.operation()),
                Codes.parse(Acl.Permission.values(), filter.permissionType()));
    }

    public static AclFilter of(DescribeAclsRequest request) {
        return of(new DeleteAclsRequest.DeleteAclsFilter()
                .resourceTypeFilter(request.resourceTypeFilter())
                .patternTypeFilter(request.patternTypeFilter())
                .resourceNameFilter(request.resourceNameFilter())
                .principalFilter(request.principalFilter())
                .hostFilter(request.hostFilter())
                .operation(request.operation())
                .permissionType(request.permissionType()));
    }

    public boolean hasUnknownCode() {
        return type == ResourceType.UNKNOWN
                || patternType == PatternType.UNKNOWN
                || operation == AclOperation.UNKNOWN
                || permission == Acl.Permission.UNKNOWN;
    }

    public boolean matches(Acl acl) {
        return (type == ResourceType.ANY || type == acl.pattern().type())
                && matches(acl.pattern())
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && (operation == AclOperation.ANY || operation == acl.operation())
                && (permission == Acl.Permission.ANY || permission == acl.permission());
    }

    private boolean matches(ResourcePattern pattern) {
        if (patternType == PatternType.MATCH) {
            return name == null || pattern.covers(name);
        }
        return (patternType == PatternType.ANY || patternType == pattern.patternType())
                && (name == null || name.equals(pattern.name()));
    }
}
