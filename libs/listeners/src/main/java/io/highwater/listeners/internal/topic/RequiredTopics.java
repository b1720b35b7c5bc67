package io.highwater.listeners.internal.topic;

import io.highwater.listeners.internal.retry.DeadLetterRecoverer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;

/// The topics that the listeners create, and recreate after a deletion.
///
/// @param topics the topics, with the settings to create them with
/// @param keptForGood dead letter topics that get unlimited retention even if they already exist
public record RequiredTopics(Collection<NewTopic> topics, List<String> keptForGood) {
    /// The `retention.ms` for unlimited retention. A dead letter must stay until an operator handles it.
    static final String FOR_GOOD = "-1";

    /// @param declared the application's `NewTopic` beans, which take precedence over `defaults`
    public static RequiredTopics of(
            AclCheck acls, Stream<NewTopic> declared, Function<String, NewTopic> defaults, boolean keepDeadLetters) {
        var byName = new LinkedHashMap<String, NewTopic>();
        declared.forEach(topic -> byName.put(topic.name(), topic));
        acls.topics().forEach(topic -> byName.computeIfAbsent(topic, defaults));
        var deadLetters = acls.topics().stream()
                .map(topic -> topic + DeadLetterRecoverer.SUFFIX)
                .distinct()
                .toList();
        deadLetters.forEach(topic -> byName.computeIfAbsent(topic, name -> deadLetterTopic(name, defaults)));
        return new RequiredTopics(byName.values(), keepDeadLetters ? deadLetters : List.of());
    }

    static NewTopic deadLetterTopic(String name, Function<String, NewTopic> defaults) {
        return defaults.apply(name).configs(Map.of(TopicConfig.RETENTION_MS_CONFIG, FOR_GOOD));
    }
}
