package io.highwater.broker.core.controller.security;

/// The operation that an ACL allows or denies. The ordinal is the protocol code.
public enum AclOperation {
    UNKNOWN,
    /// Matches every operation; valid only in filters.
    ANY,
    ALL,
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    CLUSTER_ACTION,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    IDEMPOTENT_WRITE,
    CREATE_TOKENS,
    DESCRIBE_TOKENS,
    TWO_PHASE_COMMIT;

    /// Whether allowing this operation also allows `other`. A denial implies nothing.
    boolean implies(AclOperation other) {
        return switch (this) {
            case READ, WRITE, DELETE, ALTER -> other == DESCRIBE;
            case ALTER_CONFIGS -> other == DESCRIBE_CONFIGS;
            default -> false;
        };
    }
}
