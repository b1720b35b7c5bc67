package io.highwater.broker.server.api.tenant;

import io.highwater.broker.protocol.ApiKey;

/// The access rule of each API for tenants. An unlisted API is rejected, so a new API cannot leak data by mistake.
public final class TenantApis {
    /// How an API treats a tenant's requests.
    public enum Rule {
        /// The API works within the tenant's namespace, or involves no names.
        SERVED,
        /// The API concerns the cluster. Its handler treats the tenant as an unauthorized user.
        DENIED,
        /// The API is not served to tenants, and the connection is closed.
        NONE
    }

    private TenantApis() {}

    public static Rule rule(ApiKey api) {
        return switch (api) {
            case API_VERSIONS, SASL_HANDSHAKE, SASL_AUTHENTICATE, DESCRIBE_CLUSTER, FIND_COORDINATOR -> Rule.SERVED;
            // Topics
            case METADATA,
                    PRODUCE,
                    FETCH,
                    LIST_OFFSETS,
                    OFFSET_FOR_LEADER_EPOCH,
                    DELETE_RECORDS,
                    DESCRIBE_PRODUCERS,
                    DESCRIBE_LOG_DIRS,
                    DESCRIBE_TOPIC_PARTITIONS,
                    CREATE_TOPICS,
                    DELETE_TOPICS,
                    CREATE_PARTITIONS -> Rule.SERVED;
            // Settings and ACLs
            case DESCRIBE_CONFIGS,
                    ALTER_CONFIGS,
                    INCREMENTAL_ALTER_CONFIGS,
                    LIST_CONFIG_RESOURCES,
                    DESCRIBE_ACLS,
                    CREATE_ACLS,
                    DELETE_ACLS -> Rule.SERVED;
            // Groups
            case JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    CONSUMER_GROUP_HEARTBEAT,
                    CONSUMER_GROUP_DESCRIBE,
                    DESCRIBE_GROUPS,
                    LIST_GROUPS,
                    DELETE_GROUPS,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    OFFSET_DELETE -> Rule.SERVED;
            // Share groups
            case SHARE_GROUP_HEARTBEAT,
                    SHARE_GROUP_DESCRIBE,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    ALTER_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS -> Rule.SERVED;
            // Transactions
            case INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    TXN_OFFSET_COMMIT,
                    END_TXN,
                    DESCRIBE_TRANSACTIONS,
                    LIST_TRANSACTIONS -> Rule.SERVED;
            // Cluster administration
            case ALTER_REPLICA_LOG_DIRS,
                    ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    LIST_PARTITION_REASSIGNMENTS,
                    DESCRIBE_CLIENT_QUOTAS,
                    ALTER_CLIENT_QUOTAS,
                    DESCRIBE_USER_SCRAM_CREDENTIALS,
                    ALTER_USER_SCRAM_CREDENTIALS,
                    CREATE_DELEGATION_TOKEN,
                    RENEW_DELEGATION_TOKEN,
                    EXPIRE_DELEGATION_TOKEN,
                    DESCRIBE_DELEGATION_TOKEN,
                    UPDATE_FEATURES,
                    UNREGISTER_BROKER,
                    DESCRIBE_QUORUM,
                    ADD_RAFT_VOTER,
                    REMOVE_RAFT_VOTER -> Rule.DENIED;
            // Inter-broker and controller APIs
            case WRITE_TXN_MARKERS,
                    INITIALIZE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE,
                    WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE_SUMMARY,
                    VOTE,
                    BEGIN_QUORUM_EPOCH,
                    END_QUORUM_EPOCH,
                    FETCH_SNAPSHOT,
                    UPDATE_RAFT_VOTER,
                    BROKER_REGISTRATION,
                    BROKER_HEARTBEAT,
                    ALTER_PARTITION,
                    ASSIGN_REPLICAS_TO_DIRS,
                    ALLOCATE_PRODUCER_IDS,
                    ENVELOPE -> Rule.DENIED;
            default -> Rule.NONE;
        };
    }
}
