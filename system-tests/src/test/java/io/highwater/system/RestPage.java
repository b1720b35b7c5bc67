package io.highwater.system;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Writes `docs/rest.md` from OpenAPI descriptions: for each service a table of its routes, and the fields of
/// each type that no earlier service has.
final class RestPage {
    private static final String HEAD = """
        # REST reference

        Each service also serves its routes as OpenAPI at `/v3/api-docs`, and to try out at `/swagger-ui.html`.
        [order-insights](../order-insights/README.md), the [relay](../outbox-relay/README.md#api) and [Kafka Connect](connect.md)
        list theirs on their own pages. Bodies are JSON. The optional header `API-Version` takes only `1`.

        To regenerate this page, run `mvn -Pquick -pl system-tests -am -Dtest=None -Dit.test=RestPageIT -Drest.page=write verify`.

        | who | needs, on a [secured platform](security.md#rest) |
        |---|---|
        | anyone | no token |
        | customer | the token of the user whose data it is, or an operator's |
        | operator | a token with the scope `operator` |
        """;

    private static final String PROBLEM = "Problem";

    private final StringBuilder services = new StringBuilder();
    private final Map<String, Integer> headings = new HashMap<>();

    /// Anchors by type name, for the service that is being added.
    private final Map<String, String> anchors = new HashMap<>();

    /// The types that the page has, by name. The latest of a name is the one in [#anchors].
    private final Map<String, JsonNode> described = new HashMap<>();

    private String problem = "";

    void add(String service, int port, JsonNode description, RouteAccess access) {
        Map<String, JsonNode> types = sorted(description.at("/components/schemas"));
        problem = fields(types.remove(PROBLEM));
        // springdoc mistakes the return type of a route with server-sent events for its response body.
        types.remove("SseEmitter");
        types.entrySet()
                .removeIf(type -> type.getValue().equals(described.get(type.getKey()))
                        && type.getValue().findValue("$ref") == null);
        described.putAll(types);
        types.keySet().forEach(name -> anchors.put(name, nextAnchor(name)));

        services.append("\n## %s\n\nPort %s. [README](../%s/README.md).\n\n".formatted(service, port, service));
        services.append("| route | who | parameters | body | answer |\n|---|---|---|---|---|\n");
        sorted(description.path("paths"))
                .forEach((path, methods) -> sorted(methods)
                        .forEach((method, operation) ->
                                route(method.toUpperCase(Locale.ROOT), path, operation, access)));
        types.forEach((name, type) -> services.append("\n### %s\n\n%s".formatted(name, fields(type))));
    }

    String text() {
        return HEAD
                + "\n## Errors\n\nAny route can answer with a problem (RFC 9457), as `application/problem+json`:\n\n"
                + problem + services;
    }

    private void route(String method, String path, JsonNode operation, RouteAccess access) {
        JsonNode body = operation.path("requestBody");
        services.append(row(
                "`%s %s`".formatted(method, path),
                access.who(method, path),
                lines(operation
                        .path("parameters")
                        .valueStream()
                        .map(this::parameter)
                        .filter(line -> !line.isEmpty())),
                body.isMissingNode() || body.path("required").asBoolean(false)
                        ? content(body)
                        : content(body) + ", optional",
                lines(sorted(operation.path("responses")).entrySet().stream()
                        .filter(answer -> !answer.getKey().equals("default"))
                        .map(answer -> (answer.getKey() + " " + content(answer.getValue())).strip()))));
    }

    private String parameter(JsonNode parameter) {
        String name = parameter.path("name").asString();
        String place = parameter.path("in").asString();
        if (name.equals("API-Version")) {
            return "";
        }
        boolean required = parameter.path("required").asBoolean(false) && !place.equals("path");
        return "%s`%s`: %s"
                .formatted(place.equals("header") ? "header " : "", name, describe(parameter.path("schema"), required));
    }

    private String content(JsonNode message) {
        return lines(sorted(message.path("content")).entrySet().stream()
                .map(content -> List.of("application/json", "*/*").contains(content.getKey())
                        ? describe(content.getValue().path("schema"), false)
                        : "`" + content.getKey() + "`"));
    }

    private String fields(JsonNode type) {
        return fields("", type);
    }

    /// Returns the list items for a type's fields, including the fields of anonymous objects in its arrays.
    private String fields(String prefix, JsonNode type) {
        List<String> required =
                type.path("required").valueStream().map(JsonNode::asString).toList();
        var rows = new StringBuilder();
        for (var field : type.path("properties").properties()) {
            String name = prefix + field.getKey();
            rows.append("- `%s`: %s\n".formatted(name, describe(field.getValue(), required.contains(field.getKey()))));
            rows.append(fields(name + "[].", field.getValue().path("items")));
        }
        return rows.toString();
    }

    /// Returns a description such as `integer, required, 1 to 1000`.
    private String describe(JsonNode schema, boolean required) {
        var words = new ArrayList<>(List.of(type(schema)));
        words.add(required ? "required" : "");
        words.add(range(schema, "minimum", "maximum", ""));
        words.add(range(schema, "minLength", "maxLength", " characters"));
        words.add(range(schema, "minItems", "maxItems", " entries"));
        words.add(range(schema, "minProperties", "maxProperties", " entries"));
        words.add(code("above", schema.path("exclusiveMinimum")));
        words.add(code("matches", schema.path("pattern")));
        words.add(code("default", schema.path("default")));
        words.add(schema.path("description").asString("").replace('\n', ' '));
        return words.stream().filter(word -> !word.isEmpty()).collect(Collectors.joining(", "));
    }

    private String type(JsonNode schema) {
        if (schema.has("$ref")) {
            String name = schema.path("$ref").asString().replaceFirst(".*/", "");
            return "[%s](#%s)".formatted(name, anchors.get(name));
        }
        if (schema.has("oneOf")) {
            return alternatives(schema.path("oneOf").valueStream().map(this::type));
        }
        if (schema.has("enum")) {
            return alternatives(schema.path("enum")
                    .valueStream()
                    .filter(value -> !value.isNull())
                    .map(value -> "`" + value.asString() + "`"));
        }
        if (schema.has("items")) {
            return "list of " + nested(schema.path("items"));
        }
        if (schema.path("additionalProperties").isObject()) {
            return "map of " + nested(schema.path("additionalProperties"));
        }
        JsonNode type = schema.path("type");
        String name = type.isArray() ? alternatives(type.valueStream().map(JsonNode::asString)) : type.asString("any");
        return name.equals("string") ? schema.path("format").asString(name) : name;
    }

    private String nested(JsonNode schema) {
        String words = describe(schema, false);
        return words.contains(", ") ? "(" + words + ")" : words;
    }

    private static String range(JsonNode schema, String lower, String upper, String unit) {
        String least = schema.path(lower).asString("");
        String most = schema.path(upper).asString("");
        // Jakarta Validation represents "no bound" as a size of 0 or Integer.MAX_VALUE.
        boolean hasLeast = !least.isEmpty() && (unit.isEmpty() || !least.equals("0"));
        boolean hasMost = !most.isEmpty() && !most.equals(String.valueOf(Integer.MAX_VALUE));
        if (hasLeast) {
            return (hasMost ? least + " to " + most : "at least " + least) + unit;
        }
        return hasMost ? "at most " + most + unit : "";
    }

    private static String code(String label, JsonNode value) {
        String text = value.isValueNode() ? value.asString("") : "";
        return text.isEmpty() ? "" : "%s `%s`".formatted(label, text);
    }

    /// Returns the heading's GitHub anchor. A repeated heading gets the suffix `-1`, `-2` and so on.
    private String nextAnchor(String heading) {
        String words = heading.toLowerCase(Locale.ROOT);
        int earlier = headings.merge(words, 1, Integer::sum) - 1;
        return earlier == 0 ? words : words + "-" + earlier;
    }

    private static String alternatives(Stream<String> values) {
        return values.filter(value -> !value.equals("null")).collect(Collectors.joining(" or "));
    }

    private static String lines(Stream<String> lines) {
        return lines.collect(Collectors.joining("<br>"));
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /// Sorts the properties, whose order depends on reflection and varies between starts.
    private static Map<String, JsonNode> sorted(JsonNode object) {
        var sorted = new TreeMap<String, JsonNode>();
        object.properties().forEach(property -> sorted.put(property.getKey(), property.getValue()));
        return sorted;
    }
}
