package io.highwater.broker.server.runtime.cluster;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.ListOffsetsRequest;
import io.highwater.broker.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.highwater.broker.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.highwater.broker.protocol.message.ListOffsetsResponse;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/// Requests the high watermarks of partitions from their leaders.
///
/// Thread-safety: any thread.
public record EndOffsets(MetadataCache metadata, Peers peers) {
    private static final short LIST_OFFSETS_VERSION = 7;
    private static final long LATEST = -1;
    private static final int TIMEOUT_MS = 2_000;

    /// Returns the high watermarks on `home`, omitting the partitions of leaders that do not respond.
    public CompletionStage<Map<TopicPartition, Long>> ask(Shard home, List<TopicPartition> ids) {
        var byLeader = List.copyOf(ids.stream()
                .distinct()
                .collect(Collectors.groupingBy(metadata::leaderOf))
                .entrySet());
        return ScatterGather.gather(home, byLeader, _ -> home, led -> ask(home, led.getKey(), led.getValue()))
                .thenApply(EndOffsets::ends);
    }

    private CompletionStage<ListOffsetsResponse> ask(Shard home, int leader, List<TopicPartition> ids) {
        var question = new ListOffsetsRequest().replicaId(-1);
        TopicPartition.byTopic(ids)
                .forEach((topic, indexes) -> question.topics()
                        .add(new ListOffsetsTopic()
                                .name(topic)
                                .partitions(indexes.stream()
                                        .map(index -> new ListOffsetsPartition()
                                                .partitionIndex(index)
                                                .timestamp(LATEST))
                                        .toList())));
        var request = new PeerRequest<>(
                ApiKey.LIST_OFFSETS, LIST_OFFSETS_VERSION, question, ListOffsetsResponse::read, TIMEOUT_MS);
        return metadata.peer(leader)
                .map(peer -> peers.ask(home, peer, request).exceptionally(_ -> new ListOffsetsResponse()))
                .orElseGet(() -> CompletableFuture.completedFuture(new ListOffsetsResponse()));
    }

    private static Map<TopicPartition, Long> ends(List<ListOffsetsResponse> answers) {
        var ends = new HashMap<TopicPartition, Long>();
        for (var answer : answers) {
            for (var topic : answer.topics()) {
                topic.partitions().stream()
                        .filter(partition -> partition.offset() >= 0)
                        .forEach(partition -> ends.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset()));
            }
        }
        return ends;
    }
}
