package io.highwater.broker.core.controller.security;

/// The resources that an ACL applies to: one name, all names (the literal `*`), or all names with a prefix.
public record ResourcePattern(ResourceType type, PatternType patternType, String name) {
    static final String WILDCARD = "*";

    /// How the name is matched. The ordinal is the protocol code. `ANY` and `MATCH` occur only in filters.
    public enum PatternType {
        UNKNOWN,
        ANY,
        MATCH,
        LITERAL,
        PREFIXED
    }

    boolean isWildcard() {
        return patternType == PatternType.LITERAL && name.equals(WILDCARD);
    }

    boolean covers(String resource) {
        return patternType == PatternType.PREFIXED ? resource.startsWith(name) : isWildcard() || name.equals(resource);
    }
}
