package io.highwater.console.kafka.group;

import io.highwater.kafka.internal.Scan.Range;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.springframework.core.NestedExceptionUtils;

/// A group's committed offsets, or a share group's start offsets.
///
/// @param lags the lags that the broker reports for a share group, which completes records out of order
/// @param assignedTopics the topics of the partitions that a consumer group's members have
/// @param problem why the offsets could not be read, or empty
record Commits(
        GroupListing group,
        Map<TopicPartition, Long> offsets,
        Map<TopicPartition, Long> lags,
        Set<String> assignedTopics,
        String problem) {

    /// Fetches the offsets. Never completes exceptionally, so that one unauthorized group does not hide the others.
    static CompletableFuture<Commits> of(Admin admin, GroupListing group) {
        String id = group.groupId();
        CompletionStage<Commits> answer = isShared(group)
                ? admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(id)
                        .toCompletionStage()
                        .thenApply(all -> new Commits(
                                group,
                                known(all, SharePartitionOffsetInfo::startOffset),
                                known(all, info -> info.lag().orElse(-1L)),
                                Set.of(),
                                ""))
                : admin.listConsumerGroupOffsets(id)
                        .partitionsToOffsetAndMetadata()
                        .toCompletionStage()
                        .thenCombine(
                                assignedTopics(admin, id),
                                (all, topics) -> new Commits(
                                        group, known(all, OffsetAndMetadata::offset), Map.of(), topics, ""));
        return answer.toCompletableFuture()
                .exceptionally(error -> new Commits(
                        group,
                        Map.of(),
                        Map.of(),
                        Set.of(),
                        "Its offsets cannot be read: "
                                + NestedExceptionUtils.getMostSpecificCause(error)
                                        .getMessage()));
    }

    Set<String> committedTopics() {
        return offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    Set<String> topics() {
        return Stream.concat(committedTopics().stream(), assignedTopics.stream())
                .collect(Collectors.toSet());
    }

    /// Returns where the group goes on in each partition of its topics and of `further` ones: at the log start
    /// offset if it has not committed. A share group begins at the end instead, so those partitions have no lag.
    Map<TopicPartition, Long> positions(List<String> further, Map<TopicPartition, Range> logs) {
        var all = new HashMap<>(offsets);
        var read = isShared(group) ? Set.of() : topics();
        logs.forEach((id, log) -> {
            if (read.contains(id.topic()) || further.contains(id.topic())) {
                all.putIfAbsent(id, log.start());
            }
        });
        return all;
    }

    private static boolean isShared(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    /// A group of another protocol, such as Kafka Connect's, cannot be described in this way and has none.
    private static CompletionStage<Set<String>> assignedTopics(Admin admin, String id) {
        return admin.describeConsumerGroups(List.of(id))
                .all()
                .toCompletionStage()
                .thenApply(groups -> groups.values().stream()
                        .flatMap(group -> group.members().stream())
                        .flatMap(member -> member.assignment().topicPartitions().stream())
                        .map(TopicPartition::topic)
                        .collect(Collectors.toSet()))
                .exceptionally(_ -> Set.of());
    }

    private static <T> Map<TopicPartition, Long> known(Map<TopicPartition, T> all, ToLongFunction<T> number) {
        return all.entrySet().stream()
                .filter(each -> each.getValue() != null && number.applyAsLong(each.getValue()) >= 0)
                .collect(Collectors.toMap(Map.Entry::getKey, each -> number.applyAsLong(each.getValue())));
    }
}
