package io.highwater.outbox;

import io.highwater.outbox.schema.SetupException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the [OutboxSerializer] of a message.
///
/// Thread-safety: immutable.
final class SerializerRegistry {
    private final Map<String, OutboxSerializer> byTopic = new HashMap<>();
    private final Map<Class<?>, OutboxSerializer> byClass = new LinkedHashMap<>();

    /// @param serializers in order of precedence, which decides between unrelated interfaces of a payload
    /// @throws SetupException if two serializers are registered for the same topic or class
    SerializerRegistry(List<OutboxSerializer> serializers) {
        for (var serializer : serializers) {
            serializer.topics().forEach(topic -> register(byTopic, topic, serializer, "the topic " + topic));
            serializer.type().ifPresent(type -> register(byClass, type, serializer, type.getTypeName()));
        }
    }

    private static <K> void register(Map<K, OutboxSerializer> known, K key, OutboxSerializer serializer, String name) {
        if (known.put(key, serializer) != null) {
            throw new SetupException("There are two OutboxSerializer beans for %s: remove one.".formatted(name));
        }
    }

    Optional<OutboxSerializer> find(String topic, Object payload) {
        var ofTopic = byTopic.get(topic);
        if (ofTopic != null || byClass.isEmpty()) {
            return Optional.ofNullable(ofTopic);
        }
        return byClass.keySet().stream()
                .filter(type -> type.isInstance(payload))
                .reduce((first, next) -> first.isAssignableFrom(next) ? next : first)
                .map(byClass::get);
    }
}
