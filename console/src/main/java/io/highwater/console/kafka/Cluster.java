package io.highwater.console.kafka;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The brokers and the state of replication at one moment.
public record Cluster(String id, List<Broker> brokers, int topicCount, int partitionCount, List<Shortage> shortages) {
    /// @param address "" for a broker that is down
    /// @param behind  its replicas that are out of sync
    public record Broker(int id, String address, @Nullable String rack, long leads, long replicas, long behind) {}

    /// The partitions that lack replicas for the same cause.
    ///
    /// @param topics the first few
    public record Shortage(String cause, boolean isOffline, int count, List<String> topics, int moreTopics) {}

    public long brokersUp() {
        return brokers.stream().filter(broker -> !broker.address.isEmpty()).count();
    }

    public int underReplicated() {
        return shortages.stream().mapToInt(Shortage::count).sum();
    }

    public int offline() {
        return shortages.stream()
                .filter(Shortage::isOffline)
                .mapToInt(Shortage::count)
                .sum();
    }
}
