package io.highwater.broker.core.controller.security;

import static io.highwater.broker.core.controller.security.AclOperation.ALTER;
import static io.highwater.broker.core.controller.security.AclOperation.ALTER_CONFIGS;
import static io.highwater.broker.core.controller.security.AclOperation.CLUSTER_ACTION;
import static io.highwater.broker.core.controller.security.AclOperation.CREATE;
import static io.highwater.broker.core.controller.security.AclOperation.DELETE;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE_CONFIGS;
import static io.highwater.broker.core.controller.security.AclOperation.IDEMPOTENT_WRITE;
import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.AclOperation.WRITE;

import java.util.List;

/// The type of resource that an ACL applies to. The ordinal is the protocol code.
public enum ResourceType {
    UNKNOWN,
    /// Matches every resource type; valid only in filters.
    ANY,
    TOPIC,
    GROUP,
    CLUSTER,
    TRANSACTIONAL_ID,
    DELEGATION_TOKEN,
    USER;

    /// The name of the only resource of type [#CLUSTER].
    public static final String CLUSTER_NAME = "kafka-cluster";

    /// Whether each tenant has its own resources of this type.
    public boolean isNamespaced() {
        return this == TOPIC || this == GROUP || this == TRANSACTIONAL_ID;
    }

    /// Returns the operations that can be reported to clients as authorized operations (KIP-430).
    public List<AclOperation> operations() {
        return switch (this) {
            case TOPIC -> List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case GROUP -> List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case CLUSTER ->
                List.of(CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE);
            default -> List.of();
        };
    }
}
