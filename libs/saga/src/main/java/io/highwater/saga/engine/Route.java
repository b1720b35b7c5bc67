package io.highwater.saga.engine;

import java.util.function.BiFunction;

/// Messages of a type on a topic that a saga reads.
///
/// @param meaning of a record's key and its message
record Route(String topic, Class<?> type, BiFunction<String, Object, Input> meaning) {
    static <M> Route of(String topic, Class<M> type, BiFunction<String, M, Input> meaning) {
        return new Route(topic, type, (key, message) -> meaning.apply(key, type.cast(message)));
    }

    /// The same for one of its subtypes.
    Route narrowedTo(Class<?> subtype) {
        return new Route(topic, subtype, meaning);
    }
}
