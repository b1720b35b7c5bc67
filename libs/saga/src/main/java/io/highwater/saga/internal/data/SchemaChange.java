package io.highwater.saga.internal.data;

import io.highwater.outbox.internal.json.JsonValues;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// How a class differs from the one that has stored a document.
///
/// @param rewritten what the class has made of the document, written again
/// @param unknown   names that it has not read. Among them are those of getters that compute their value
record SchemaChange(JsonNode stored, JsonNode rewritten, Set<String> unknown) {
    /// Fields with a stored value that the class does not have.
    List<String> removed() {
        if (unknown.isEmpty()) {
            return List.of();
        }
        var before = JsonValues.of(stored);
        var after = JsonValues.of(rewritten);
        return fields(
                before,
                field -> !before.at(field).isEmpty() && !after.byField().containsKey(field) && isUnknown(field));
    }

    /// Fields of the class that the document does not have.
    List<String> added(JsonNode settable) {
        var before = JsonValues.of(stored);
        return fields(JsonValues.of(settable), field -> !before.byField().containsKey(field));
    }

    /// Fields that the class has read as another value: rounded, say, or as null.
    List<String> altered() {
        if (stored.equals(rewritten)) {
            return List.of();
        }
        var before = JsonValues.of(stored);
        var after = JsonValues.of(rewritten);
        return fields(after, field -> !after.at(field).containsAll(before.at(field)) && !isUnknown(field));
    }

    /// Whether a field with fractions now has only whole numbers.
    boolean cutsFractions() {
        var before = JsonValues.of(stored);
        var after = JsonValues.of(rewritten);
        return after.byField().keySet().stream()
                .anyMatch(field -> !isUnknown(field)
                        && before.at(field).stream()
                                .anyMatch(it -> it instanceof BigDecimal number && number.scale() > 0)
                        && !after.at(field).isEmpty()
                        && after.at(field).stream()
                                .allMatch(it -> it instanceof BigDecimal number && number.scale() <= 0));
    }

    /// Adds the removed fields to the next state of the document: during a rolling upgrade, they are those that the
    /// next release has added. Inside an array that has changed, they have no place.
    JsonNode withRemoved(JsonNode next) {
        if (next.equals(rewritten)) {
            return stored;
        }
        if (next instanceof ObjectNode object) {
            stored.forEachEntry((name, value) -> {
                if (rewritten.has(name) && object.has(name)) {
                    object.set(
                            name, new SchemaChange(value, rewritten.get(name), unknown).withRemoved(object.get(name)));
                } else if (!rewritten.has(name) && unknown.contains(name)) {
                    object.putIfAbsent(name, value);
                }
            });
        }
        return next;
    }

    private boolean isUnknown(List<String> field) {
        return field.stream().anyMatch(unknown::contains);
    }

    private static List<String> fields(JsonValues values, Predicate<List<String>> filter) {
        return values.byField().keySet().stream()
                .filter(filter)
                .map(field -> String.join(".", field))
                .toList();
    }
}
