package io.highwater.saga.engine;

import java.util.function.BiFunction;

/// A message type that a saga reads from a topic.
///
/// @param meaning maps a record's key and message to an input for the saga
record Route(String topic, Class<?> type, BiFunction<String, Object, Input> meaning) {
    static <M> Route of(String topic, Class<M> type, BiFunction<String, M, Input> meaning) {
        return new Route(topic, type, (key, message) -> meaning.apply(key, type.cast(message)));
    }

    /// Returns a copy of this route for a subtype of its message type.
    Route narrowedTo(Class<?> subtype) {
        return new Route(topic, subtype, meaning);
    }
}
