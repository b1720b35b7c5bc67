package io.highwater.console.kafka;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The brokers and the state of replication at one moment.
public record Cluster(String id, List<Broker> brokers, int topicCount, int partitionCount, List<Shortage> shortages) {
    /// @param address empty if the broker is down
    /// @param behind the number of its replicas that are out of sync
    /// @param disks empty if the broker does not report them
    public record Broker(
            int id, String address, @Nullable String rack, long leads, long replicas, long behind, List<Disk> disks) {}

    /// The file system of one log directory.
    public record Disk(int broker, String directory, long freeBytes, long totalBytes) {
        private static final long LOW_BYTES = 5L << 30;

        /// Whether free space is below the level at which the bundled broker's health check warns.
        public boolean isLow() {
            return freeBytes < Math.min(LOW_BYTES, totalBytes / 4);
        }
    }

    /// The partitions that lack replicas for the same cause.
    ///
    /// @param topics the first few affected topics
    public record Shortage(String cause, boolean isOffline, int count, List<String> topics, int moreTopics) {}

    public long brokersUp() {
        return brokers.stream().filter(broker -> !broker.address.isEmpty()).count();
    }

    public List<Disk> lowDisks() {
        return brokers.stream()
                .flatMap(broker -> broker.disks.stream())
                .filter(Disk::isLow)
                .toList();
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
