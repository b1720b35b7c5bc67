package io.highwater.outbox.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.MessageTypes;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/// Writes only those messages that [StrictJson#readMessage] turns into equal ones.
///
/// Thread-safety: any thread.
public final class MessageWriter {
    private final StrictJson json;
    private final Set<JavaType> provenExact = ConcurrentHashMap.newKeySet();

    public MessageWriter(StrictJson json) {
        this.json = json;
    }

    /// Writes a message. A map, a collection or a `JsonNode` is already plain JSON, and is written as it is.
    ///
    /// @return empty if the JSON has more than `maxBytes`
    /// @throws IllegalArgumentException if the message would arrive changed, or not at all
    public Optional<String> write(Object message, int maxBytes) {
        var name = message.getClass().getSimpleName();
        try {
            var text = StrictJson.write(json.mapper().writer(), message, maxBytes);
            if (text.isEmpty() || isPlainJson(message)) {
                return text;
            }
            var type = new TypeArguments(json).typeOf(message);
            if (type.hasGenericTypes()) { // Jackson writes type ids only for a declared type.
                text = StrictJson.write(json.mapper().writerFor(type), message, maxBytes);
            }
            text.ifPresent(it -> requireSurvival(message, type, it));
            return text;
        } catch (JacksonException e) {
            throw new IllegalArgumentException(StrictJson.describe(name, e), e);
        }
    }

    private static boolean isPlainJson(Object message) {
        var isContainer = message instanceof Map || message instanceof Collection;
        return message instanceof JsonNode
                || (isContainer && MessageTypes.of(message.getClass()).isEmpty());
    }

    /// Compares the messages of an exact class too until one has had all its parts, because introspection cannot see
    /// the code of their methods.
    private void requireSurvival(Object message, JavaType type, String text) {
        if (provenExact.contains(type) && !text.contains("null")) {
            return;
        }
        var problem = json.problemOfRoundTrip(type)
                .or(() ->
                        RoundTrip.differences(message, json.readMessage(text.getBytes(UTF_8), type), json, false)
                                .stream()
                                .findFirst()
                                .map(Difference::toString));
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
        if (json.check(type).isExact() && Stream.of("null", "[]", "{}").noneMatch(text::contains)) {
            provenExact.add(type);
        }
    }
}
