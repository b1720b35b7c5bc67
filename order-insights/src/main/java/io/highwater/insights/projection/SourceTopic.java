package io.highwater.insights.projection;

import static io.highwater.insights.topology.InsightsTopology.SOURCE;

import io.highwater.kafka.internal.Backlog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// A snapshot of the source topic, with the rules for replacing a generation. A generation that counts fewer orders
/// takes over only if an operator forces it.
///
/// @param starts the log start offset of each partition
/// @param topicIds the ids of the cluster's topics, by name
record SourceTopic(Map<TopicPartition, Long> starts, Map<String, String> topicIds) {
    int partitions() {
        return starts.size();
    }

    String id() {
        return topicIds.getOrDefault(SOURCE, "");
    }

    /// Whether the generation started on this topic with the same partition count, which its changelogs require.
    boolean fits(Generation generation) {
        return generation.partitions() == partitions() && !isReplacedSince(generation);
    }

    /// Returns why a rebuild would count fewer orders than the serving generation, or empty if it would not.
    Optional<String> lossAgainst(Generation serving) {
        if (isReplacedSince(serving)) {
            return Optional.of(SOURCE + " was deleted and created again, so a rebuild would count fewer orders");
        }
        long deleted = Backlog.distance(Map.of(), starts);
        return deleted > serving.missedOffsets()
                ? Optional.of("The first %s offsets of %s are deleted, so a rebuild would count fewer orders"
                        .formatted(deleted, SOURCE))
                : Optional.empty();
    }

    /// Whether a generation that is being built may take over once it has caught up.
    boolean mayReplace(Generation serving, Generation building) {
        return fits(building)
                && building.replacedIn(topicIds).isEmpty()
                && (building.forced() || building.missedOffsets() <= serving.missedOffsets());
    }

    /// Describes the problems that need an operator's decision; returns an empty string if there are none.
    String trouble(Generation serving, Optional<Generation> building) {
        var troubles = new ArrayList<String>();
        if (isReplacedSince(serving)) {
            troubles.add(SOURCE + " was deleted and created again. The numbers lack what was deleted before it was"
                    + " read. A forced rebuild counts only what the topic has now");
        }
        if (serving.partitions() != partitions() && building.isEmpty()) {
            troubles.add(
                    "%s has %s partitions instead of %s, and lacks events. There are no numbers until a rebuild is forced"
                            .formatted(SOURCE, partitions(), serving.partitions()));
        }
        List<String> changelogs = serving.replacedIn(topicIds).stream()
                .filter(topic -> !topic.equals(SOURCE))
                .toList();
        if (!changelogs.isEmpty()) {
            troubles.add("%s was deleted and created again. The numbers may be too low until a rebuild"
                    .formatted(String.join(", ", changelogs)));
        }
        building.filter(next -> !mayReplace(serving, next))
                .ifPresent(next -> troubles.add(
                        "generation %s does not take over, because its topics changed or lost records. Rebuild again"
                                .formatted(next.number())));
        return String.join("; ", troubles);
    }

    /// Whether the topic was recreated. A lower partition count proves that even if no topic id was recorded.
    private boolean isReplacedSince(Generation generation) {
        return partitions() < generation.partitions()
                || generation.replacedIn(topicIds).contains(SOURCE);
    }
}
