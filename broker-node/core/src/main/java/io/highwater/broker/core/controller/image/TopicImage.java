package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The metadata of one topic.
///
/// @param partitions the partitions, ordered by partition index
public record TopicImage(String name, Uuid id, List<PartitionImage> partitions) {
    public TopicImage {
        partitions = List.copyOf(partitions);
    }

    public Optional<PartitionImage> partition(int number) {
        return number >= 0 && number < partitions.size() ? Optional.of(partitions.get(number)) : Optional.empty();
    }

    /// Whether a topic with these config overrides has tiered storage enabled, or had it until it was disabled.
    static boolean usesStore(Map<String, String> topic) {
        return Settings.REMOTE_STORAGE.in(topic) || Settings.REMOTE_DELETE_ON_DISABLE.in(topic);
    }
}
