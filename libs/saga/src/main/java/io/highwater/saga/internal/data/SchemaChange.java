package io.highwater.saga.internal.data;

import io.highwater.outbox.internal.json.JsonValues;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Detects how a class differs from the one that stored a JSON document, by serializing the data again.
///
/// @param data the object that was deserialized from the document
/// @param unknown the fields that the class did not read, including those that its getters compute
record SchemaChange(SagaJson json, JsonNode document, Object data, UnknownFields unknown) {
    /// Reports stored values that the class lacks or has changed, for example by rounding or dropping duplicates.
    ///
    /// @param isLegacy whether the application's mapper wrote the document, and may have omitted fields
    /// @param refuses whether a renamed field or a lost fraction is an error
    void report(String type, boolean isLegacy, boolean refuses) {
        var rewritten = tree(json.allFields);
        if (document.equals(rewritten)) {
            return;
        }
        var before = JsonValues.of(document);
        var after = JsonValues.of(rewritten);
        var settable = JsonValues.of(tree(json.settableFields));
        var removed = removed(before, after, Set.of());
        if (!removed.isEmpty()) {
            var expected = isLegacy ? JsonValues.of(tree(json.declaredFields)) : settable;
            var added = settable.fields(field -> !before.has(field) && expected.has(field));
            json.report(
                    "%s has no field for a saga's stored %s%s. Name the old field in @JsonAlias or @JsonIgnoreProperties, or use migrateData"
                            .formatted(type, removed, added.isEmpty() ? "" : ", and no value for its new " + added),
                    refuses
                            && !added.isEmpty()
                            && !removed(before, after, unknown.besideUnwrapped).isEmpty());
        }
        Predicate<String> isComputed = name -> unknown.names.contains(name) || json.ignores(name);
        var altered =
                after.fields(field -> (settable.has(field) || field.stream().noneMatch(isComputed))
                        && (after.lacksElementsOf(before, field) || isLost(before.at(field), after.at(field))));
        if (!altered.isEmpty()) {
            var truncated = settable.fields(field -> isTruncated(before.at(field), settable.at(field)));
            json.report(
                    "%s reads a saga's stored %s as another value".formatted(type, altered),
                    refuses && !truncated.isEmpty());
        }
    }

    boolean hasRemoved() {
        return !unknown.names.isEmpty()
                && !removed(JsonValues.of(document), JsonValues.of(tree(json.allFields)), Set.of())
                        .isEmpty();
    }

    private List<String> removed(JsonValues before, JsonValues after, Set<String> except) {
        return before.fields(field -> !before.at(field).isEmpty()
                && isUnknown(field, after)
                && field.stream().noneMatch(except::contains));
    }

    /// Whether a stored value is missing after the round trip. An empty object is exempt, as it may gain fields.
    private static boolean isLost(Set<Object> before, Set<Object> after) {
        return before.stream().anyMatch(it -> !(it instanceof ObjectNode) && !after.contains(it));
    }

    private static boolean isTruncated(Set<Object> before, Set<Object> after) {
        return before.stream().anyMatch(it -> it instanceof BigDecimal number && number.scale() > 0)
                && !after.isEmpty()
                && after.stream().allMatch(it -> it instanceof BigDecimal number && number.scale() <= 0);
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
                } else if (!rewritten.has(name) && unknown.names.contains(name)) {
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
                .anyMatch(index -> unknown.names.contains(field.get(index)));
    }
}
