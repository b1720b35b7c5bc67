package io.highwater.broker.server.limit;

import java.util.Locale;

/// The node limits that are derived from the heap size. Each is a series of the `highwater_limit_*` metrics.
public enum Limit {
    CONNECTIONS(16 * 1024, "connections"),
    /// The number of unauthenticated connections per listener.
    PENDING_LOGINS(128 * 1024, "connections without a login"),
    CONNECTION_MEMORY(4, "the requests and answers of connections"),
    LOGIN_MEMORY(16, "the messages of connections without a login"),
    /// The memory of one parsed request, or of one response.
    MESSAGE_SIZE(5, "one request or answer"),
    LARGE_REQUESTS(2, "large requests", "queued.max.request.bytes"),
    FETCH_SESSIONS(16, "fetch sessions"),
    REPLICA_SESSIONS(10, "the fetch sessions of followers"),
    FIRST_BATCHES(32, "producers whose first batch was refused"),
    PRODUCERS(2 * 1024, "idempotent producers", "highwater.max.producers.per.broker"),
    QUOTA_METERS(32, "the rates of clients with a quota"),
    GROUPS(3, "groups and their offsets", "highwater.group.state.max.bytes"),
    SHARE_SESSIONS(8, "share sessions and their partitions"),
    SHARE_LOCKS(8, "the unfinished records of share groups"),
    SHARE_STATES(16, "the stored states of share groups"),
    TRANSACTIONAL_IDS(8, "transactional ids", "highwater.transaction.state.max.bytes"),
    OPEN_TRANSACTIONS(8, "open transactions", "highwater.transaction.state.max.bytes"),
    USERS(4, "ACLs and SCRAM credentials"),
    TOKENS(16, "delegation tokens"),
    QUOTAS(16, "quotas"),
    CONFIGS(12, "the settings of topics, groups and brokers"),
    BROKERS(64, "registered brokers");

    private final int heapDivisor;
    private final String subject;
    private final String remedy;

    Limit(int heapDivisor, String subject) {
        this(heapDivisor, subject, "the heap");
    }

    Limit(int heapDivisor, String subject, String remedy) {
        this.heapDivisor = heapDivisor;
        this.subject = subject;
        this.remedy = remedy;
    }

    /// Returns the capacity for a heap size: a count for connections and producers, otherwise bytes.
    public long capacity(long heapBytes) {
        return heapBytes / heapDivisor;
    }

    /// Returns the limit's name in metrics and log messages.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the operator's message for an exceeded limit, with the remedy.
    public String complaint() {
        return "there is no more room for %s; if this is real use, raise %s".formatted(subject, remedy);
    }

    /// Returns the operator's message for a tenant, which may have reached its own limit instead of the node's.
    public String complaint(String tenant) {
        return "tenant '%s' has no more room for %s; if this is real use, raise its limits or %s"
                .formatted(tenant, subject, remedy);
    }
}
