package io.highwater.outbox.consume;

import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings for new topics. Existing topics are not changed.
///
/// @param partitions Number of partitions of a new topic, and of its dead letter topic.
/// @param replicationFactor Number of replicas of each partition. -1 selects the broker's default.
@ConfigurationProperties("highwater.topics")
public record TopicSettings(
        @DefaultValue("6") int partitions,
        @DefaultValue("-1") short replicationFactor) {

    public TopicSettings {
        if (partitions < 1) {
            throw new IllegalArgumentException("highwater.topics.partitions must be at least 1 but is " + partitions);
        }
    }

    /// Returns a topic with these settings. Declare it as a bean, so that it exists before the first write.
    public NewTopic topic(String name) {
        return replicationFactor < 0
                ? new NewTopic(name, Optional.of(partitions), Optional.empty())
                : new NewTopic(name, partitions, replicationFactor);
    }
}
