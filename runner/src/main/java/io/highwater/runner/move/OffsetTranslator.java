package io.highwater.runner.move;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/// Translates the committed offsets of consumer groups: they count from 0 in the target, whatever was deleted before.
record OffsetTranslator(Admin source, Admin target, TopicMirror mirror) {
    /// Commits in the target, for every group of the source, the position behind the last record it has
    /// handled.
    ///
    /// @param ends where the copied partitions end in the target
    /// @return how many records the groups have not handled yet, by group
    Map<String, Long> carryOver(Map<TopicPartition, Long> ends) throws ExecutionException, InterruptedException {
        var left = new HashMap<String, Long>();
        for (var group : source.listGroups().all().get()) {
            Map<TopicPartition, OffsetAndMetadata> positions = committed(source, group);
            if (ShareGroups.includes(group)) {
                ShareGroups.copySettings(source, target, group.groupId());
            }
            positions.keySet().retainAll(ends.keySet());
            if (!positions.isEmpty()) {
                var offsets = new HashMap<TopicPartition, Long>();
                positions.forEach((partition, position) -> offsets.put(partition, position.offset()));
                Map<TopicPartition, Long> unhandled = mirror.countFrom(offsets);
                positions.replaceAll((partition, position) -> new OffsetAndMetadata(
                        ends.getOrDefault(partition, 0L) - unhandled.getOrDefault(partition, 0L), position.metadata()));
                commit(group, positions);
                left.put(
                        group.groupId(),
                        unhandled.values().stream().mapToLong(Long::longValue).sum());
            }
        }
        return left;
    }

    private void commit(GroupListing group, Map<TopicPartition, OffsetAndMetadata> positions)
            throws ExecutionException, InterruptedException {
        if (ShareGroups.includes(group)) {
            ShareGroups.setStarts(target, group.groupId(), positions);
        } else {
            target.alterConsumerGroupOffsets(group.groupId(), positions).all().get();
        }
    }

    /// Why the target would not take the positions: it refuses them for a group that has members.
    static List<String> obstacles(Admin source, Admin target) throws ExecutionException, InterruptedException {
        Set<String> names = source.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .collect(Collectors.toSet());
        return target.listGroups().all().get().stream()
                .filter(group -> names.contains(group.groupId()))
                .filter(group -> group.groupState()
                        .filter(state -> state != GroupState.EMPTY && state != GroupState.DEAD)
                        .isPresent())
                .map(group -> "consumer group %s has members in the target. Stop them first".formatted(group.groupId()))
                .toList();
    }

    /// What a group has committed, by partition.
    static Map<TopicPartition, OffsetAndMetadata> committed(Admin source, GroupListing group)
            throws ExecutionException, InterruptedException {
        if (ShareGroups.includes(group)) {
            return ShareGroups.starts(source, group.groupId());
        }
        var committed = new HashMap<TopicPartition, OffsetAndMetadata>();
        source.listConsumerGroupOffsets(group.groupId())
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, position) -> {
                    if (position != null) {
                        committed.put(partition, position);
                    }
                });
        return committed;
    }
}
