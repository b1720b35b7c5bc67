package io.highwater.broker.server.runtime.share;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// A node's share group components, except for the group coordinators, which manage the members.
public record ShareGroups(
        ShareConfigs configs, ShareStatePersister states, SharePartitionManager partitions, ShareOffsets offsets) {
    /// The node's components that share groups depend on.
    ///
    /// @param creation creates a topic, and completes with the error, or `NONE` if the topic exists
    public record Setup(
            int nodeId,
            Shards shards,
            Background background,
            MetadataCache metadata,
            Partitions partitions,
            Peers peers,
            Function<CreatableTopic, CompletionStage<ErrorCode>> creation,
            Limits limits) {}

    /// @param stateTopic the definition of the `__share_group_state` topic
    public static ShareGroups of(Setup setup, DynamicBrokerConfig live, CreatableTopic stateTopic) {
        var configs = new ShareConfigs(setup.metadata, live);
        var states = new ShareStatePersister(setup, stateTopic);
        return new ShareGroups(
                configs, states, new SharePartitionManager(setup, configs, states), new ShareOffsets(setup, states));
    }
}
