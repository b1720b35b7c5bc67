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

/// Translates committed group offsets for the target, where offsets start at 0 and omit deleted records.
record OffsetTranslator(Admin source, Admin target, TopicMirror mirror) {
    /// Commits each source group's position in the target, just after the last record that it has processed.
    ///
    /// @param ends the end offsets of the copied partitions in the target
    /// @return the remaining lag of each group, in records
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

    /// Returns an error for each source group that has members in the target, which would reject its offsets.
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

    /// Returns a group's committed offsets, or a share group's start offsets, by partition.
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
