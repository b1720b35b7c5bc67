package io.highwater.saga.internal.data;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.node.ObjectNode;

/// Collects the names of the fields, at any depth, that a class does not read from one document.
final class UnknownFields extends DeserializationProblemHandler {
    final Set<String> names = new HashSet<>();

    /// Unknown fields next to an unwrapped constructor parameter, where Jackson fails instead of calling a handler.
    final Set<String> besideUnwrapped = new HashSet<>();

    Object read(ObjectReader json, JsonNode tree, BiFunction<ObjectReader, JsonNode, Object> source) {
        var collecting = json.withHandler(this);
        try {
            return source.apply(collecting.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), tree);
        } catch (JacksonException e) {
            if (e instanceof UnrecognizedPropertyException unknown && besideUnwrapped.add(unknown.getPropertyName())) {
                var name = unknown.getPropertyName();
                names.add(name);
                var rest = tree.deepCopy();
                rest.findParents(name).forEach(it -> ((ObjectNode) it).remove(name));
                try {
                    read(json, rest, source);
                } catch (JacksonException needed) {
                    // Another class needs a field of that name. The name already found suffices for a warning.
                }
            }
            return source.apply(collecting, tree);
        }
    }

    @Override
    public boolean handleUnknownProperty(
            DeserializationContext context, JsonParser parser, ValueDeserializer<?> reader, Object bean, String name) {
        names.add(name);
        parser.skipChildren();
        return true;
    }
}
