package io.highwater.outbox.internal.json;

import tools.jackson.core.JsonParser;

/// Decides what happens if the JSON of one read lacks a value.
public interface FieldRules {
    /// Called for each property of an object that its JSON lacks.
    ///
    /// @param name the property's name in this JSON, which may have the prefix of an unwrapped object
    void onAbsent(Object bean, BeanProperty property, String name, JsonParser parser);

    /// Called last for each object.
    default void onCreated(Object bean, BeanClass type, JsonParser parser) {}
}
