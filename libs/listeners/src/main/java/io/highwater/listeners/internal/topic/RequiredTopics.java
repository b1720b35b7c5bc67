package io.highwater.listeners.internal.topic;

import io.highwater.kafka.deadletter.DeadLetterTopics;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/// The topics that the listeners create, and recreate after a deletion.
///
/// @param topics the topics, with the settings to create them with
/// @param deadLetterTopics those of them that hold dead letters
public record RequiredTopics(Collection<NewTopic> topics, List<NewTopic> deadLetterTopics) {

    /// @param declared the application's `NewTopic` beans, which take precedence over `defaults`
    public static RequiredTopics of(AclCheck acls, Stream<NewTopic> declared, Function<String, NewTopic> defaults) {
        var byName = new LinkedHashMap<String, NewTopic>();
        declared.forEach(topic -> byName.put(topic.name(), topic));
        acls.topics().forEach(topic -> byName.computeIfAbsent(topic, defaults));
        var deadLetters = acls.topics().stream()
                .map(topic -> topic + DeadLetterTopics.SUFFIX)
                .distinct()
                .map(topic -> byName.computeIfAbsent(topic, name -> DeadLetterRetention.topic(name, defaults)))
                .toList();
        return new RequiredTopics(byName.values(), deadLetters);
    }
}
