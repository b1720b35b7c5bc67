package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.List;

/// The names of the broker's internal topics.
public final class InternalTopics {
    /// The topic for committed offsets and group metadata.
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";

    /// The topic for the state of each transactional id.
    public static final String TRANSACTION_STATE = "__transaction_state";

    /// The topic that stores the delivery state of each share group's records.
    public static final String SHARE_GROUP_STATE = "__share_group_state";

    /// The metadata log, which clients cannot create or delete.
    public static final String CLUSTER_METADATA = "__cluster_metadata";

    private InternalTopics() {}

    /// Returns the definition of the offsets topic. It is compacted, because only the latest offset is needed.
    public static CreatableTopic consumerOffsets(int partitions, short replicationFactor, int segmentBytes) {
        var topic = new CreatableTopic()
                .name(CONSUMER_OFFSETS)
                .numPartitions(partitions)
                .replicationFactor(replicationFactor);
        topic.configs().add(config("cleanup.policy", "compact"));
        topic.configs().add(config("compression.type", "producer"));
        topic.configs().add(config("segment.bytes", Integer.toString(segmentBytes)));
        return topic;
    }

    /// Returns the definition of the transaction state topic. Unclean elections are disabled, because a lost commit
    /// or abort decision would break atomicity.
    public static CreatableTopic transactionState(
            int partitions, short replicationFactor, int minInSync, int segmentBytes) {
        return new CreatableTopic()
                .name(TRANSACTION_STATE)
                .numPartitions(partitions)
                .replicationFactor(replicationFactor)
                .configs(List.of(
                        config("cleanup.policy", "compact"),
                        config("compression.type", "uncompressed"),
                        config("min.insync.replicas", Integer.toString(minInSync)),
                        config("segment.bytes", Integer.toString(segmentBytes)),
                        config("unclean.leader.election.enable", "false")));
    }

    /// Returns the definition of the share group state topic. Its records are deltas, so it is not compacted; the
    /// share coordinators delete the records before their snapshots.
    public static CreatableTopic shareGroupState(
            int partitions, short replicationFactor, int minInSync, int segmentBytes) {
        return new CreatableTopic()
                .name(SHARE_GROUP_STATE)
                .numPartitions(partitions)
                .replicationFactor(replicationFactor)
                .configs(List.of(
                        config("cleanup.policy", "delete"),
                        config("compression.type", "producer"),
                        config("min.insync.replicas", Integer.toString(minInSync)),
                        config("segment.bytes", Integer.toString(segmentBytes)),
                        config("retention.ms", "-1"),
                        config("retention.bytes", "-1")));
    }

    private static CreatableTopicConfig config(String name, String value) {
        return new CreatableTopicConfig().name(name).value(value);
    }

    public static boolean isInternal(String topic) {
        return topic.equals(CONSUMER_OFFSETS) || topic.equals(TRANSACTION_STATE) || topic.equals(SHARE_GROUP_STATE);
    }
}
