package io.highwater.broker.settings;

/// The type of resource that a setting applies to and, for a broker setting, whether it is dynamic.
public enum Scope {
    /// A static broker setting, read from `server.properties` at startup.
    READ_ONLY("read-only"),
    /// A dynamic broker setting, which can be changed at runtime per broker or cluster-wide.
    CLUSTER_WIDE("cluster-wide"),
    /// A dynamic broker setting that cannot be set in `server.properties`.
    ONLY_WHILE_RUNNING("cluster-wide, not in the file"),
    /// A topic setting.
    TOPIC("topic"),
    /// A setting of a consumer, share or streams group.
    GROUP("group"),
    /// A setting of a client metrics subscription.
    CLIENT_METRICS("client metrics");

    private final String words;

    Scope(String words) {
        this.words = words;
    }

    /// Returns Kafka's term for the scope.
    String words() {
        return words;
    }
}
