package io.highwater.testkit.internal.contracts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Compares two versions of a message's schema in both directions: a running reader gets messages of the new version,
/// and an upgraded reader finds messages of the old one in topics, outboxes and stored replies.
public final class BreakingChanges {
    private final List<String> found = new ArrayList<>();

    private BreakingChanges() {}

    /// Returns a sentence for each breaking change, with the field's path and the remedy.
    public static List<String> between(String type, JsonNode before, JsonNode after) {
        var changes = new BreakingChanges();
        changes.compare(type, before, after);
        return changes.found;
    }

    private void compare(String path, JsonNode before, JsonNode after) {
        if (!kind(before).equals(kind(after))) {
            found.add("%s was %s, and is now %s. Keep its type, and add a field for the new one."
                    .formatted(path, kind(before), kind(after)));
            return;
        }
        compareChoices(path, "the constant", constants(before), constants(after));
        compareChoices(path, "the subtype", subtypes(before), subtypes(after));
        subtypes(before).forEach((id, subtype) -> {
            JsonNode now = subtypes(after).get(id);
            if (now != null) {
                compare("%s<%s>".formatted(path, id), subtype, now);
            }
        });
        compareFields(path, before, after);
        comparePart(path + "[]", before.path("items"), after.path("items"));
        comparePart(path + ".*", before.path("additionalProperties"), after.path("additionalProperties"));
        comparePart("a key of " + path, before.path("propertyNames"), after.path("propertyNames"));
    }

    private void comparePart(String path, JsonNode before, JsonNode after) {
        if (before.isArray() && after.isArray()) {
            // A subtype that is wrapped in an array follows its id.
            compare(path, before.path(1), after.path(1));
        } else if (!before.isMissingNode() || !after.isMissingNode()) {
            compare(path, before, after);
        }
    }

    private void compareChoices(String path, String what, Map<String, JsonNode> before, Map<String, JsonNode> after) {
        missing(before, after)
                .forEach(name -> found.add(
                        "%s has lost %s %s, which stored messages may have. Keep it.".formatted(path, what, name)));
        missing(after, before)
                .forEach(name -> found.add(
                        "%s has gained %s %s, which a running reader refuses. Send it only when all readers know it."
                                .formatted(path, what, name)));
    }

    private void compareFields(String owner, JsonNode before, JsonNode after) {
        for (var field : before.path("properties").properties()) {
            String name = field.getKey();
            String path = owner + "." + name;
            JsonNode now = after.path("properties").path(name);
            if (now.isMissingNode()) {
                found.add(
                        "%s is gone, and readers expect it. Keep it, or if you have renamed it, add @JsonProperty(\"%s\")."
                                .formatted(path, name));
            } else if (!takesNull(field.getValue()) && takesNull(now)) {
                found.add(path + " may now be null, which readers do not expect. Keep it required.");
            } else if (isRequired(before, name) && !isRequired(after, name)) {
                found.add(path + " may now be left out, which readers refuse. Keep it required.");
            } else if ((!isRequired(before, name) && isRequired(after, name))
                    || (takesNull(field.getValue()) && !takesNull(now))) {
                found.add(path + " now needs a value, which stored messages may lack. Keep it as it was.");
            } else {
                compare(path, field.getValue(), now);
            }
        }
        for (String name : after.path("properties").propertyNames()) {
            if (!before.path("properties").has(name) && isRequired(after, name)) {
                found.add("%s.%s is new and required, but stored messages lack it. Declare it @Nullable or Optional."
                        .formatted(owner, name));
            }
        }
    }

    /// Describes a value without its parts, such as `string (uuid)`.
    private static String kind(JsonNode schema) {
        String type = types(schema).filter(name -> !name.equals("null")).collect(Collectors.joining());
        String details = Stream.of(
                        schema.path("format").asString(""),
                        schema.path("const").asString(""),
                        schema.has("enum") ? "enum" : "",
                        schema.has("anyOf") ? "subtypes" : "",
                        schema.has("uniqueItems") ? "set" : "",
                        schema.has("additionalProperties") ? "map" : "",
                        schema.has("x-recursive") ? "recursive" : "")
                .filter(detail -> !detail.isEmpty())
                .collect(Collectors.joining(", "));
        return (type.isEmpty() ? "a value" : type) + (details.isEmpty() ? "" : " (" + details + ")");
    }

    private static Stream<String> types(JsonNode schema) {
        JsonNode type = schema.path("type");
        return (type.isString() ? Stream.of(type) : type.valueStream()).map(name -> name.asString("null"));
    }

    private static boolean takesNull(JsonNode schema) {
        return types(schema).anyMatch("null"::equals)
                || schema.path("anyOf").valueStream().anyMatch(BreakingChanges::takesNull);
    }

    private static boolean isRequired(JsonNode schema, String field) {
        return schema.path("required").valueStream().map(JsonNode::asString).anyMatch(field::equals);
    }

    private static Map<String, JsonNode> constants(JsonNode schema) {
        var constants = new LinkedHashMap<String, JsonNode>();
        schema.path("enum")
                .valueStream()
                .filter(value -> !value.isNull())
                .forEach(value -> constants.put(value.asString(), value));
        return constants;
    }

    private static Map<String, JsonNode> subtypes(JsonNode schema) {
        var subtypes = new LinkedHashMap<String, JsonNode>();
        schema.path("anyOf")
                .valueStream()
                .filter(one -> one.has("title"))
                .forEach(one -> subtypes.put(one.path("title").asString(), one));
        return subtypes;
    }

    private static Stream<String> missing(Map<String, JsonNode> these, Map<String, JsonNode> among) {
        return these.keySet().stream().filter(name -> !among.containsKey(name));
    }
}
