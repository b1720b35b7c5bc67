package io.highwater.saga.internal.data;

import io.highwater.outbox.internal.json.BeanProperty;
import io.highwater.outbox.internal.json.FieldRules;
import io.highwater.outbox.internal.json.StrictJson;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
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

/// Collects the names of the fields, at any depth, that only one of a document and its class has.
final class UnmatchedFields extends DeserializationProblemHandler implements FieldRules {
    /// The fields that the class does not read.
    final Set<String> unknown = new HashSet<>();

    /// The properties that the document lacks.
    final Set<BeanProperty> absent = new LinkedHashSet<>();

    private final Set<String> besideUnwrapped = new HashSet<>();

    Object read(ObjectReader json, JsonNode tree) {
        var collecting = json.withHandler(this).withAttribute(FieldRules.class, this);
        try {
            var strict = collecting.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
            return StrictJson.read(strict, strict.treeAsTokens(tree));
        } catch (JacksonException e) {
            // Beside an unwrapped constructor parameter, Jackson fails instead of calling the handler.
            if (e instanceof UnrecognizedPropertyException field && besideUnwrapped.add(field.getPropertyName())) {
                findOthersThan(field.getPropertyName(), json, tree);
            }
            return StrictJson.read(collecting, collecting.treeAsTokens(tree));
        }
    }

    private void findOthersThan(String name, ObjectReader json, JsonNode tree) {
        unknown.add(name);
        var rest = tree.deepCopy();
        rest.findParents(name).forEach(it -> ((ObjectNode) it).remove(name));
        var absentBefore = Set.copyOf(absent);
        try {
            read(json, rest);
        } catch (JacksonException needed) {
            // Another class needs a field of that name. The name already found suffices to detect a rename.
        }
        absent.retainAll(absentBefore);
    }

    @Override
    public boolean handleUnknownProperty(
            DeserializationContext context, JsonParser parser, ValueDeserializer<?> reader, Object bean, String name) {
        unknown.add(name);
        parser.skipChildren();
        return true;
    }

    @Override
    public void onAbsent(Object bean, BeanProperty property, String name, JsonParser parser) {
        absent.add(property);
    }
}
