package io.highwater.broker.core.controller.security;

import io.highwater.broker.core.controller.security.ResourcePattern.PatternType;
import io.highwater.broker.protocol.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All ACLs of a cluster, indexed so that authorization reads only those that match the resource. Immutable.
public final class Acls {
    public static final Acls NONE = new Acls(Map.of());

    private final Map<Uuid, Acl> byId;
    private final Map<ResourcePattern, List<Acl>> byPattern = new HashMap<>();
    private final int[] prefixLengths;

    /// The client whose request is being authorized.
    public interface Client {
        /// Returns the principal, in the form `User:name`.
        String principal();

        /// Whether the client connects from this address or CIDR range.
        boolean isAt(String host);
    }

    Acls(Map<Uuid, Acl> byId) {
        this.byId = Collections.unmodifiableMap(byId);
        byId.values()
                .forEach(acl -> byPattern
                        .computeIfAbsent(acl.pattern(), _ -> new ArrayList<>(2))
                        .add(acl));
        this.prefixLengths = byPattern.keySet().stream()
                .filter(pattern -> pattern.patternType() == PatternType.PREFIXED)
                .mapToInt(pattern -> pattern.name().length())
                .distinct()
                .toArray();
    }

    /// Returns the ACLs by id, in creation order.
    public Map<Uuid, Acl> byId() {
        return byId;
    }

    /// Groups the ACLs for topics, groups and transactional ids by the prefix of their resource name, and strips
    /// that prefix. ACLs with an empty prefix are omitted.
    public Map<String, Acls> splitBy(UnaryOperator<String> prefixOf) {
        var parts = new HashMap<String, Map<Uuid, Acl>>();
        byId.forEach((id, acl) -> {
            String name = acl.pattern().name();
            String prefix = prefixOf.apply(name);
            if (acl.pattern().type().isNamespaced() && !prefix.isEmpty()) {
                parts.computeIfAbsent(prefix, _ -> new LinkedHashMap<>())
                        .put(id, acl.withName(name.substring(prefix.length())));
            }
        });
        return parts.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, part -> new Acls(part.getValue())));
    }

    /// Returns the deciding ACL: one that denies, else one that allows. Empty if none applies.
    public Optional<Acl> decisive(Client client, AclOperation operation, ResourceType type, String name) {
        Acl allowing = null;
        for (Acl acl : covering(type, name)) {
            if (acl.concerns(client, operation)) {
                if (!acl.allows()) {
                    return Optional.of(acl);
                }
                allowing = acl;
            }
        }
        return Optional.ofNullable(allowing);
    }

    /// Whether any ACL, for any principal, matches the resource.
    public boolean cover(ResourceType type, String name) {
        return !covering(type, name).isEmpty();
    }

    /// Whether the client is allowed the operation on at least one possible resource of this type (KIP-679).
    public boolean allowAny(Client client, AclOperation operation, ResourceType type) {
        // Keep one denial per pattern, so that the work is not quadratic in the number of ACLs.
        var patterns = new HashSet<ResourcePattern>();
        var denials = new Acls(byId.entrySet().stream()
                .filter(rule -> !rule.getValue().allows()
                        && rule.getValue().concerns(client, operation)
                        && patterns.add(rule.getValue().pattern()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        return byId.values().stream()
                .filter(acl -> acl.allows() && acl.pattern().type() == type && acl.concerns(client, operation))
                // Use a name under the prefix that only a denial of the whole prefix matches.
                .map(acl -> acl.pattern().name() + (acl.pattern().patternType() == PatternType.PREFIXED ? "\0" : ""))
                .anyMatch(name -> !denials.cover(type, name));
    }

    private List<Acl> covering(ResourceType type, String name) {
        var found = new ArrayList<>(rules(type, PatternType.LITERAL, name));
        found.addAll(rules(type, PatternType.LITERAL, ResourcePattern.WILDCARD));
        for (int length : prefixLengths) {
            if (length <= name.length()) {
                found.addAll(rules(type, PatternType.PREFIXED, name.substring(0, length)));
            }
        }
        return found;
    }

    private List<Acl> rules(ResourceType type, PatternType patternType, String name) {
        return byPattern.getOrDefault(new ResourcePattern(type, patternType, name), List.of());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Acls acls && byId.equals(acls.byId);
    }

    @Override
    public int hashCode() {
        return byId.hashCode();
    }
}
