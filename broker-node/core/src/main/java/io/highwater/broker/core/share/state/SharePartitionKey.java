package io.highwater.broker.core.share.state;

import io.highwater.broker.protocol.Uuid;

/// Identifies a share partition: a share group and a topic partition.
public record SharePartitionKey(String groupId, Uuid topicId, int partition) {
    /// Returns the key whose hash selects the partition of `__share_group_state`, as in Apache Kafka.
    public String coordinatorKey() {
        return groupId + ":" + topicId + ":" + partition;
    }
}
