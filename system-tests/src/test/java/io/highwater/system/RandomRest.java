package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// Generates requests for every operation of an OpenAPI description, with valid field names and random, mostly invalid
/// values. Each request comes with its acceptable status codes.
final class RandomRest {
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "a",
            "hostile",
            "-1",
            "0",
            "99999999999999999999",
            "1e999",
            "NaN",
            "true",
            "null",
            "x".repeat(3_000),
            "ü€\u0000",
            "a\r\nb",
            "'; --",
            "%",
            "../..",
            "2026-02-30T25:00:00Z",
            "SMS",
            "{}");
    private static final int MAX_DEPTH = 4;
    private static final int LARGE = 200_000;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int UNPROCESSABLE = 422;

    private final RandomGenerator random;
    private final String address;
    private final JsonNode schemas;
    private final List<Operation> operations = new ArrayList<>();

    private record Operation(String method, String path, JsonNode description) {}

    /// @param route the operation's method and path template
    /// @param isMalformed whether the request must be rejected, regardless of the service's state
    record Case(String route, HttpRequest request, boolean isMalformed, Set<Integer> rightStatuses) {}

    /// @param address the service's base URL, `http://host:port`
    /// @param description the service's `/v3/api-docs`
    RandomRest(RandomGenerator random, String address, JsonNode description) {
        this.random = random;
        this.address = address;
        this.schemas = description.at("/components/schemas");
        for (Map.Entry<String, JsonNode> path : description.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                operations.add(new Operation(
                        operation.getKey().toUpperCase(Locale.ROOT), path.getKey(), operation.getValue()));
            }
        }
    }

    Case next() {
        Operation operation = operations.get(random.nextInt(operations.size()));
        String path = operation.path;
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        boolean isMalformed = false;
        for (JsonNode parameter : operation.description.path("parameters")) {
            String name = parameter.path("name").asString();
            String place = parameter.path("in").asString();
            String text = text();
            if (place.equals("path")) {
                // An empty path segment would match another route.
                path = path.replace("{" + name + "}", encoded(text.isEmpty() ? "a" : text));
            } else if (place.equals("query") && (parameter.path("required").asBoolean(false) || random.nextBoolean())) {
                query.add(name + "=" + encoded(text));
            } else {
                continue;
            }
            isMalformed |= !text.isBlank() && !fits(text, parameter.path("schema"));
        }
        JsonNode schema = operation.description.at("/requestBody/content/application~1json/schema");
        var body = BodyPublishers.noBody();
        if (!schema.isMissingNode()) {
            Optional<String> broken = brokenBody();
            isMalformed |= broken.isPresent();
            body = BodyPublishers.ofString(broken.orElseGet(() -> body(schema)));
        }
        var request = HttpRequest.newBuilder(URI.create(address + path + query))
                .header("Content-Type", "application/json")
                .method(operation.method, body);
        return new Case(
                operation.method + " " + operation.path,
                request.build(),
                isMalformed,
                rightStatuses(operation, isMalformed));
    }

    private static Set<Integer> rightStatuses(Operation operation, boolean isMalformed) {
        var right = new TreeSet<>(Set.of(BAD_REQUEST));
        if (operation.path.contains("{")) {
            right.add(NOT_FOUND);
        }
        if (!isMalformed) {
            operation.description.path("responses").propertyNames().stream()
                    .filter(status -> status.matches("[234]\\d\\d"))
                    .forEach(status -> right.add(Integer.valueOf(status)));
            if (!operation.method.equals("GET")) {
                right.addAll(Set.of(CONFLICT, UNPROCESSABLE));
            }
        }
        return right;
    }

    /// Returns false only if the value certainly violates the schema.
    private static boolean fits(String text, JsonNode schema) {
        return switch (schema.path("format").asString(schema.path("type").asString(""))) {
            case "uuid" -> text.matches("[-0-9a-f]{36}");
            case "integer", "int32", "int64" -> text.matches("-?\\d{1,18}");
            case "boolean" -> text.matches("true|0");
            // None of the sample strings is a timestamp.
            case "date-time" -> false;
            default -> true;
        };
    }

    private Optional<String> brokenBody() {
        return switch (random.nextInt(12)) {
            case 0 -> Optional.of("[".repeat(LARGE));
            case 1 -> Optional.of("{\"x\": \"" + "x".repeat(LARGE * 10) + "\"}");
            case 2 -> Optional.of("[" + "{},".repeat(LARGE) + "{}]");
            default -> Optional.empty();
        };
    }

    private String body(JsonNode schema) {
        return random.nextInt(9) == 0 ? "" : value(schema, 0).toString();
    }

    private JsonNode value(JsonNode given, int depth) {
        JsonNode schema =
                given.has("$ref") ? schemas.path(given.path("$ref").asString().replaceFirst(".*/", "")) : given;
        var json = JsonNodeFactory.instance;
        if (depth > MAX_DEPTH || random.nextInt(8) == 0) {
            return switch (random.nextInt(4)) {
                case 0 -> json.nullNode();
                case 1 -> json.numberNode(random.nextLong());
                case 2 -> json.arrayNode();
                default -> json.stringNode(text());
            };
        }
        if (schema.has("properties")) {
            var object = json.objectNode();
            for (Map.Entry<String, JsonNode> property :
                    schema.path("properties").properties()) {
                if (random.nextInt(4) > 0) {
                    object.set(property.getKey(), value(property.getValue(), depth + 1));
                }
            }
            return object;
        }
        if (schema.has("items")) {
            var array = json.arrayNode();
            for (int count = random.nextInt(10) == 0 ? 5_000 : random.nextInt(4); count > 0; count--) {
                array.add(value(schema.path("items"), depth + 1));
            }
            return array;
        }
        return switch (schema.path("type").asString()) {
            case "integer" -> json.numberNode(random.nextInt(-2, 1_000));
            case "number" -> json.numberNode(random.nextDouble());
            case "boolean" -> json.booleanNode(random.nextBoolean());
            default -> json.stringNode(text());
        };
    }

    private String text() {
        return random.nextInt(5) == 0
                ? new UUID(random.nextLong(), random.nextLong()).toString()
                : TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
