package io.highwater.console.kafka.group;

import io.highwater.kafka.internal.Scan.Range;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.springframework.core.NestedExceptionUtils;

/// A group's committed offsets, or a share group's start offsets.
///
/// @param lags the lags that the broker reports for a share group, which completes records out of order
/// @param problem why the offsets could not be read, or empty
record Commits(GroupListing group, Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> lags, String problem) {
    /// Fetches the offsets. Never completes exceptionally, so that one unauthorized group does not hide the others.
    static CompletableFuture<Commits> of(Admin admin, GroupListing group) {
        String id = group.groupId();
        KafkaFuture<Commits> answer = group.type().equals(Optional.of(GroupType.SHARE))
                ? admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(id)
                        .thenApply(all -> new Commits(
                                group,
                                known(all, SharePartitionOffsetInfo::startOffset),
                                known(all, info -> info.lag().orElse(-1L)),
                                ""))
                : admin.listConsumerGroupOffsets(id)
                        .partitionsToOffsetAndMetadata()
                        .thenApply(all -> new Commits(group, known(all, OffsetAndMetadata::offset), Map.of(), ""));
        return answer.toCompletionStage()
                .toCompletableFuture()
                .exceptionally(error -> new Commits(
                        group,
                        Map.of(),
                        Map.of(),
                        "Its offsets cannot be read: "
                                + NestedExceptionUtils.getMostSpecificCause(error)
                                        .getMessage()));
    }

    Set<String> topics() {
        return offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /// Returns a copy with the log start offset for each partition of these topics that has no committed offset.
    Commits orStarts(List<String> topics, Map<TopicPartition, Range> logs) {
        var all = new HashMap<>(offsets);
        logs.forEach((id, log) -> {
            if (topics.contains(id.topic())) {
                all.putIfAbsent(id, log.start());
            }
        });
        return new Commits(group, all, lags, problem);
    }

    private static <T> Map<TopicPartition, Long> known(Map<TopicPartition, T> all, ToLongFunction<T> number) {
        return all.entrySet().stream()
                .filter(each -> each.getValue() != null && number.applyAsLong(each.getValue()) >= 0)
                .collect(Collectors.toMap(Map.Entry::getKey, each -> number.applyAsLong(each.getValue())));
    }
}
