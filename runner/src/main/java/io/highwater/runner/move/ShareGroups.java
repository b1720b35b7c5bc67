package io.highwater.runner.move;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/// Copies a share group's start offsets and settings. No API exposes which records after the start offset have been
/// acknowledged, so those are redelivered.
final class ShareGroups {
    private ShareGroups() {}

    static boolean includes(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    static Map<TopicPartition, OffsetAndMetadata> starts(Admin cluster, String group)
            throws ExecutionException, InterruptedException {
        return cluster
                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group)
                .get()
                .entrySet()
                .stream()
                .filter(start -> start.getValue() != null)
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        start -> new OffsetAndMetadata(start.getValue().startOffset())));
    }

    static void setStarts(Admin cluster, String group, Map<TopicPartition, OffsetAndMetadata> starts)
            throws ExecutionException, InterruptedException {
        var offsets = starts.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, start -> start.getValue().offset()));
        cluster.alterShareGroupOffsets(group, offsets).all().get();
    }

    /// Copies the group's dynamic configs, skipping only `highwater.*` ones that the target lacks. Without any of
    /// the others, the group could drop its dead letters or read aborted records.
    static void copySettings(Admin source, Admin target, String group) throws ExecutionException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        var known = settings(target, resource).map(ConfigEntry::name).toList();
        var changes = settings(source, resource)
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)
                .filter(entry -> known.contains(entry.name()) || !entry.name().startsWith("highwater."))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        target.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
    }

    private static Stream<ConfigEntry> settings(Admin cluster, ConfigResource resource)
            throws ExecutionException, InterruptedException {
        return cluster.describeConfigs(List.of(resource)).all().get().values().stream()
                .flatMap(config -> config.entries().stream());
    }
}
