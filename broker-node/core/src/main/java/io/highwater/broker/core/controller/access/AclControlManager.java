package io.highwater.broker.core.controller.access;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.controller.security.Acl;
import io.highwater.broker.core.controller.security.AclFilter;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.Acls;
import io.highwater.broker.core.controller.security.Codes;
import io.highwater.broker.core.controller.security.ResourcePattern;
import io.highwater.broker.core.controller.security.ResourcePattern.PatternType;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateAclsRequest;
import io.highwater.broker.protocol.message.CreateAclsResponse;
import io.highwater.broker.protocol.message.DeleteAclsRequest;
import io.highwater.broker.protocol.message.DeleteAclsResponse;
import io.highwater.broker.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.highwater.broker.protocol.message.DescribeAclsRequest;
import io.highwater.broker.protocol.message.DescribeAclsResponse;
import io.highwater.broker.protocol.metadata.AccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.RemoveAccessControlEntryRecord;
import io.highwater.broker.protocol.wire.Namespace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Creates, deletes and lists ACLs.
///
/// @param isRange tests whether a string is a valid CIDR range
/// @param random the source of ACL ids
public record AclControlManager(Predicate<String> isRange, RandomGenerator random) {
    private static final int MAX_ACLS = 100_000;
    private static final int MAX_CHARACTERS = 2_000;

    /// The ACL limit of a tenant. Each filter is compared with each ACL, on a thread that all tenants share.
    private static final int MAX_TENANT_ACLS = 10_000;

    private static final int MAX_TENANT_FILTERS = 1_000;
    private static final String UNKNOWN_CODE = "The filter has an unknown type, pattern, operation or permission.";
    private static final ApiError TOO_MANY = new ApiError(
            ErrorCode.POLICY_VIOLATION,
            "A request changes at most %s ACLs, and a cluster has at most %s."
                    .formatted(MetadataRecord.MAX_PER_BATCH, MAX_ACLS));

    /// Handles CreateAcls. Creating an existing ACL succeeds and changes nothing.
    ///
    /// @param namespace the namespace of the request's resource names
    public ControllerResult<CreateAclsResponse> create(
            MetadataImage image, Namespace namespace, CreateAclsRequest request) {
        var existing = new HashSet<>(image.security().acls().byId().values());
        var records = new ArrayList<MetadataRecord>();
        var response = new CreateAclsResponse();
        for (var creation : request.creations()) {
            Acl wanted = Acl.of(record(creation));
            Acl acl = wanted.withName(namespace.qualify(creation.resourceName()));
            boolean isFull = records.size() >= MetadataRecord.MAX_PER_BATCH || existing.size() >= MAX_ACLS;
            Optional<ApiError> refusal = isFull
                    ? Optional.of(TOO_MANY)
                    : check(image, wanted).or(() -> checkTenant(image, namespace, acl, records.size() + 1));
            if (refusal.isEmpty() && existing.add(acl)) {
                records.add(MetadataRecord.of(acl.record(Uuid.random(random))));
            }
            var result = new CreateAclsResponse.AclCreationResult();
            refusal.ifPresent(why -> result.errorCode(why.error().code()).errorMessage(why.message()));
            response.results().add(result);
        }
        return new ControllerResult<>(records, response);
    }

    private static AccessControlEntryRecord record(CreateAclsRequest.AclCreation creation) {
        return new AccessControlEntryRecord()
                .resourceType(creation.resourceType())
                .patternType(creation.resourcePatternType())
                .resourceName(creation.resourceName())
                .principal(creation.principal())
                .host(creation.host())
                .operation(creation.operation())
                .permissionType(creation.permissionType());
    }

    private Optional<ApiError> check(MetadataImage image, Acl acl) {
        if (acl.host().contains("/") && Features.metadataVersion(image) < Features.WITH_ADDRESS_RANGES) {
            return Optional.of(new ApiError(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "CIDR ranges need metadata.version 4.4-IV1; raise it with kafka-features.sh."));
        }
        return Optional.ofNullable(problem(acl.pattern()))
                .or(() -> Optional.ofNullable(problem(acl)))
                .map(problem -> new ApiError(ErrorCode.INVALID_REQUEST, problem));
    }

    /// @param added the number of ACLs that the request would create, including this one
    private static Optional<ApiError> checkTenant(MetadataImage image, Namespace namespace, Acl acl, long added) {
        if (namespace.equals(Namespace.ROOT)) {
            return Optional.empty();
        }
        if (!acl.pattern().type().isNamespaced()) {
            return Optional.of(
                    new ApiError(
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                            "A tenant has ACLs for topics, groups and transactional ids only. Its producers need no --idempotent."));
        }
        long all = image.security().acls().byId().size() + added;
        boolean hasRoom = image.tenants()
                .containing(acl.pattern().name())
                .filter(tenant -> tenant.acls().byId().size() + added <= MAX_TENANT_ACLS)
                .filter(tenant ->
                        tenant.mayHold(MAX_ACLS, all, tenant.acls().byId().size() + added))
                .isPresent();
        return hasRoom
                ? Optional.empty()
                : Optional.of(new ApiError(
                        ErrorCode.POLICY_VIOLATION, "The tenant has used its share of the cluster's ACLs."));
    }

    /// Returns the ACLs of a namespace, with the resource names that its clients use.
    private static Acls visible(MetadataImage image, Namespace namespace) {
        return namespace.equals(Namespace.ROOT)
                ? image.security().acls()
                : image.tenants()
                        .containing(namespace.prefix())
                        .map(Tenant::acls)
                        .orElse(Acls.NONE);
    }

    private static @Nullable String problem(ResourcePattern pattern) {
        if (pattern.type() == ResourceType.UNKNOWN || pattern.type() == ResourceType.ANY) {
            return "Invalid resourceType " + pattern.type();
        }
        if (pattern.patternType() != PatternType.LITERAL && pattern.patternType() != PatternType.PREFIXED) {
            return "Invalid patternType " + pattern.patternType();
        }
        if (pattern.type() == ResourceType.CLUSTER && !pattern.name().equals(ResourceType.CLUSTER_NAME)) {
            return "The only valid name for the CLUSTER resource is " + ResourceType.CLUSTER_NAME;
        }
        return pattern.name().isEmpty() ? "Invalid empty resource name" : null;
    }

    private @Nullable String problem(Acl acl) {
        if (acl.operation() == AclOperation.UNKNOWN || acl.operation() == AclOperation.ANY) {
            return "Invalid operation " + acl.operation();
        }
        if (!acl.allows() && acl.permission() != Acl.Permission.DENY) {
            return "Invalid permissionType " + acl.permission();
        }
        if (acl.pattern().name().length()
                        + acl.principal().length()
                        + acl.host().length()
                > MAX_CHARACTERS) {
            return "Resource, principal and host have more than %s characters together.".formatted(MAX_CHARACTERS);
        }
        if (!acl.principal().contains(":")) {
            return "The principal '%s' has no type; write User:name.".formatted(acl.principal());
        }
        return acl.host().isEmpty() || (acl.host().contains("/") && !isRange.test(acl.host()))
                ? "The host '%s' must be an IP address, a CIDR range or *.".formatted(acl.host())
                : null;
    }

    /// Handles DeleteAcls. Each filter deletes all of its matching ACLs or none.
    public static ControllerResult<DeleteAclsResponse> delete(
            MetadataImage image, Namespace namespace, DeleteAclsRequest request) {
        var removed = new ArrayList<Uuid>();
        var response = new DeleteAclsResponse();
        if (!namespace.equals(Namespace.ROOT) && request.filters().size() > MAX_TENANT_FILTERS) {
            var refused = new DeleteAclsFilterResult()
                    .errorCode(ErrorCode.POLICY_VIOLATION.code())
                    .errorMessage("A tenant's request has at most %s filters.".formatted(MAX_TENANT_FILTERS));
            request.filters().forEach(_ -> response.filterResults().add(refused));
            return new ControllerResult<>(List.of(), response);
        }
        for (var wanted : request.filters()) {
            response.filterResults().add(delete(visible(image, namespace), AclFilter.of(wanted), removed));
        }
        return new ControllerResult<>(
                removed.stream()
                        .distinct()
                        .map(id -> MetadataRecord.of(new RemoveAccessControlEntryRecord().id(id)))
                        .toList(),
                response);
    }

    private static DeleteAclsFilterResult delete(Acls acls, AclFilter filter, List<Uuid> removed) {
        var result = new DeleteAclsFilterResult().errorMessage(null);
        if (filter.hasUnknownCode()) {
            return result.errorCode(ErrorCode.INVALID_REQUEST.code()).errorMessage(UNKNOWN_CODE);
        }
        var matches = acls.byId().entrySet().stream()
                .filter(entry -> filter.matches(entry.getValue()))
                .toList();
        if (removed.size() + matches.size() > MetadataRecord.MAX_PER_BATCH) {
            return result.errorCode(TOO_MANY.error().code()).errorMessage(TOO_MANY.message());
        }
        for (var match : matches) {
            Acl acl = match.getValue();
            removed.add(match.getKey());
            result.matchingAcls()
                    .add(new DeleteAclsResponse.DeleteAclsMatchingAcl()
                            .errorMessage(null)
                            .resourceType(Codes.of(acl.pattern().type()))
                            .patternType(Codes.of(acl.pattern().patternType()))
                            .resourceName(acl.pattern().name())
                            .principal(acl.principal())
                            .host(acl.host())
                            .operation(Codes.of(acl.operation()))
                            .permissionType(Codes.of(acl.permission())));
        }
        return result;
    }

    public static DescribeAclsResponse describe(MetadataImage image, Namespace namespace, DescribeAclsRequest request) {
        var filter = AclFilter.of(request);
        if (filter.hasUnknownCode()) {
            return new DescribeAclsResponse()
                    .errorCode(ErrorCode.INVALID_REQUEST.code())
                    .errorMessage(UNKNOWN_CODE);
        }
        var resources = new LinkedHashMap<ResourcePattern, DescribeAclsResponse.DescribeAclsResource>();
        for (Acl acl : visible(image, namespace).byId().values()) {
            if (filter.matches(acl)) {
                resources
                        .computeIfAbsent(acl.pattern(), AclControlManager::describe)
                        .acls()
                        .add(new DescribeAclsResponse.AclDescription()
                                .principal(acl.principal())
                                .host(acl.host())
                                .operation(Codes.of(acl.operation()))
                                .permissionType(Codes.of(acl.permission())));
            }
        }
        return new DescribeAclsResponse().resources(List.copyOf(resources.values()));
    }

    private static DescribeAclsResponse.DescribeAclsResource describe(ResourcePattern pattern) {
        return new DescribeAclsResponse.DescribeAclsResource()
                .resourceType(Codes.of(pattern.type()))
                .patternType(Codes.of(pattern.patternType()))
                .resourceName(pattern.name());
    }
}
