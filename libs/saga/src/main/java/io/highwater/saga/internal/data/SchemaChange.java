package io.highwater.saga.internal.data;

import io.highwater.outbox.internal.json.BeanProperty;
import io.highwater.outbox.internal.json.JsonValues;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// Detects how a class differs from the one that stored a JSON document, by serializing the data again.
///
/// @param data the object that was deserialized from the document
/// @param fields the unknown fields include those that the class's getters compute
record SchemaChange(SagaJson json, JsonNode document, Object data, UnmatchedFields fields) {
    /// Refuses a document with a field that the class lacks, if the class also has a field that the document lacks.
    ///
    /// @param mayOmit whether the document's mapper has omitted nulls as the application's does
    void refuseRenamed(String type, boolean mayOmit) {
        var added = fields.absent.stream()
                .filter(it -> !(mayOmit && it.isOmittedIfUnset()))
                .map(BeanProperty::name)
                .toList();
        if (!added.isEmpty() && hasRemoved()) {
            throw new IllegalArgumentException(
                    "%s has no field for a saga's stored %s, and no value for its new %s. Name the old field in @JsonAlias or @JsonIgnoreProperties, or use migrateData"
                            .formatted(type, removed(), added));
        }
    }

    /// Refuses a document with a value that the class changes, for example by rounding.
    void refuseAltered(String type) {
        var rewritten = tree(json.allFields);
        if (document.equals(rewritten)) {
            return;
        }
        var before = JsonValues.of(document);
        var after = JsonValues.of(rewritten);
        var settable = JsonValues.of(tree(json.settableFields));
        var again = JsonValues.of(tree(json.allFields)); // An encrypted value differs each time that it is written.
        Predicate<String> isComputed = name -> fields.unknown.contains(name) || json.ignores(name);
        var altered =
                after.fields(field -> (settable.has(field) || field.stream().noneMatch(isComputed))
                        && after.at(field).equals(again.at(field))
                        && (after.lacksElementsOf(before, field) || isLost(before.at(field), after.at(field))));
        if (!altered.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s reads a saga's stored %s as another value. Restore the field's type, or use migrateData"
                            .formatted(type, altered));
        }
    }

    boolean hasRemoved() {
        return !fields.unknown.isEmpty() && !removed().isEmpty();
    }

    private List<String> removed() {
        var before = JsonValues.of(document);
        var after = JsonValues.of(tree(json.allFields));
        return before.fields(field -> !before.at(field).isEmpty() && isUnknown(field, after));
    }

    /// Whether a stored value is missing after the round trip. An empty object is exempt, as it may gain fields.
    private boolean isLost(Set<Object> before, Set<Object> after) {
        return before.stream()
                .filter(it -> !(it instanceof StringNode text && json.isEnumAlias(text.stringValue())))
                .anyMatch(it -> !(it instanceof ObjectNode) && !after.contains(it));
    }

    /// Adds the fields that the class lacks to the document's next state, because during a rolling upgrade they
    /// belong to the newer release. Fields inside an array that has changed are dropped.
    String withRemoved(String next) {
        return merge(document, tree(json.allFields), JsonValues.parse(next)).toString();
    }

    private JsonNode merge(JsonNode stored, JsonNode rewritten, JsonNode next) {
        if (next.equals(rewritten)) {
            return stored;
        }
        if (next instanceof ObjectNode object) {
            stored.forEachEntry((name, value) -> {
                if (rewritten.has(name) && object.has(name)) {
                    object.set(name, merge(value, rewritten.get(name), object.get(name)));
                } else if (!rewritten.has(name) && fields.unknown.contains(name)) {
                    object.putIfAbsent(name, value);
                }
            });
        }
        return next;
    }

    /// Serializes the data. If a getter throws on an added field's null, tries the settable fields, then `{}`.
    private JsonNode tree(JsonMapper writer) {
        try {
            return JsonValues.parse(writer.writeValueAsString(data));
        } catch (JacksonException e) {
            return writer.equals(json.settableFields) ? writer.createObjectNode() : tree(json.settableFields);
        }
    }

    /// Whether the first segment of this path that the class lacks was reported as unknown. An alias is not.
    private boolean isUnknown(List<String> field, JsonValues known) {
        return IntStream.range(0, field.size())
                .filter(index -> !known.has(field.subList(0, index + 1)))
                .limit(1)
                .anyMatch(index -> fields.unknown.contains(field.get(index)));
    }
}
