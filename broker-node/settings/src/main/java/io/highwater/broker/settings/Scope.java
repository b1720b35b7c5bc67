package io.highwater.broker.settings;

/// The type of resource that a setting applies to and, for a broker setting, whether it is dynamic.
public enum Scope {
    /// A broker's, read from its `server.properties` when it starts.
    READ_ONLY("read-only"),
    /// A broker's that can be changed while it runs, for one broker or for all.
    CLUSTER_WIDE("cluster-wide"),
    /// A dynamic broker setting that cannot be set in `server.properties`.
    ONLY_WHILE_RUNNING("cluster-wide, not in the file"),
    /// A topic's.
    TOPIC("topic"),
    /// A consumer, share or streams group's.
    GROUP("group"),
    /// A setting of a client metrics subscription.
    CLIENT_METRICS("client metrics");

    private final String words;

    Scope(String words) {
        this.words = words;
    }

    /// Kafka's word for it.
    String words() {
        return words;
    }
}
