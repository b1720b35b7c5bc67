package io.highwater.broker.core.share.state;

import io.highwater.broker.protocol.Uuid;

/// One partition as one share group reads it.
public record SharePartitionKey(String groupId, Uuid topicId, int partition) {
    /// Its hash chooses the partition of `__share_group_state`, as in Apache Kafka.
    public String coordinatorKey() {
        return groupId + ":" + topicId + ":" + partition;
    }
}
