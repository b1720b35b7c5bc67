package io.highwater.testkit.internal.contracts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// An AsyncAPI 3 document. Its messages, channels and operations are derived, and all else is its authors'.
public record AsyncApi(ObjectNode root) {
    private static final String HEADER = """
        # The messages as their readers know them. A test compares the classes with this file, and with -Dcontracts.accept
        # writes a compatible change into it. Descriptions, examples and servers that you add are kept, but comments are not.
        """;

    private static final String START = """
        asyncapi: 3.1.0
        info: {title: Messages, version: 1.0.0}
        defaultContentType: application/json
        channels: {}
        operations: {}
        components:
          messages: {}
          schemas:
            Envelope:
              description: The headers of a CloudEvent 1.0 in binary mode.
              type: object
              required: [ce_specversion, ce_id, ce_type, ce_source]
              properties:
                ce_specversion: {const: '1.0'}
                ce_id: {type: string, description: Stays the same when the message is sent again.}
                ce_type: {type: string, description: The name of the message with its major version.}
                ce_source: {type: string, description: The sending service.}
        """;

    private static final List<String> PROSE = List.of("description", "examples");
    private static final int LINE_WIDTH = 120;

    /// Returns a document without messages.
    public static AsyncApi empty() {
        return parse(START);
    }

    /// @throws IllegalArgumentException if the file is not an AsyncAPI 3 document
    public static AsyncApi read(Path file) throws IOException {
        JsonNode root = yaml(file);
        if (!root.path("asyncapi").asString("").startsWith("3.")) {
            throw new IllegalArgumentException(file + " is not an AsyncAPI 3 document");
        }
        return new AsyncApi(root.asObject());
    }

    private static JsonNode yaml(Path file) throws IOException {
        try (var content = Files.newInputStream(file)) {
            return JsonMapper.shared().valueToTree(new Yaml().load(content));
        } catch (YAMLException e) {
            throw new IllegalArgumentException("%s is not YAML: %s".formatted(file, e.getMessage()), e);
        }
    }

    public void write(Path file) throws IOException {
        Files.writeString(file, HEADER + text());
    }

    /// Returns the document as a file would give it back, which does not keep the classes of its numbers.
    public AsyncApi asStored() {
        return parse(text());
    }

    private static AsyncApi parse(String text) {
        return new AsyncApi(JsonMapper.shared().valueToTree(new Yaml().load(text)));
    }

    private String text() {
        var options = new DumperOptions();
        options.setWidth(LINE_WIDTH);
        return new Yaml(options).dump(JsonMapper.shared().treeToValue(root, Map.class));
    }

    /// Returns the schema of each message by its type.
    public Map<String, JsonNode> payloads() {
        var payloads = new LinkedHashMap<String, JsonNode>();
        root.at("/components/messages")
                .forEachEntry(
                        (id, message) -> payloads.put(message.path("name").asString(id), message.path("payload")));
        return payloads;
    }

    public Set<String> topicsOf(String type) {
        var topics = new TreeSet<String>();
        root.path("channels").forEachEntry((id, channel) -> {
            if (channel.path("messages").has(id(type))) {
                topics.add(channel.path("address").asString(id));
            }
        });
        return topics;
    }

    /// Returns a copy with exactly these messages and topics.
    ///
    /// @param payloads the schema of each message by its type
    /// @param topics the types of each topic's messages
    public AsyncApi with(Map<String, ObjectNode> payloads, Map<String, Set<String>> topics) {
        ObjectNode copy = root.deepCopy();
        ObjectNode messages = retained(copy.withObject("/components/messages"), payloads.keySet());
        payloads.forEach((type, schema) -> {
            ObjectNode message = messages.withObjectProperty(id(type)).put("name", type);
            if (copy.at("/components/schemas").has("Envelope")) {
                message.putIfAbsent("headers", reference("components/schemas/Envelope"));
            }
            message.set("payload", withProse(schema.deepCopy(), message.path("payload")));
        });
        ObjectNode channels = retained(copy.withObjectProperty("channels"), topics.keySet());
        topics.forEach((topic, types) -> {
            ObjectNode references =
                    channels.withObjectProperty(id(topic)).put("address", topic).putObject("messages");
            types.forEach(type -> references.set(id(type), reference("components/messages/" + id(type))));
        });
        copy.withObjectProperty("operations").removeIf(operation -> !channels.has(channelOf(operation)));
        return new AsyncApi(copy);
    }

    /// Returns a copy whose operations are the `reads` and `writes` of a `services.yml`. Those of a topic that the list
    /// does not name are kept.
    public AsyncApi withOperationsOf(Path services) throws IOException {
        ObjectNode copy = root.deepCopy();
        ObjectNode operations = copy.withObjectProperty("operations");
        var listed = new TreeSet<String>();
        var channels = new TreeSet<String>();
        yaml(services).forEachEntry((service, entry) -> {
            for (String action : List.of("send", "receive")) {
                JsonNode topics = entry.path(action.equals("send") ? "writes" : "reads");
                for (JsonNode topic : topics.isString() ? List.of(topics) : topics) {
                    String channel = id(topic.asString());
                    if (copy.path("channels").has(channel)) {
                        String name = "%s-%ss-%s".formatted(service, action, channel);
                        operations
                                .withObjectProperty(name)
                                .put("action", action)
                                .set("channel", reference("channels/" + channel));
                        listed.add(name);
                        channels.add(channel);
                    }
                }
            }
        });
        operations
                .properties()
                .removeIf(it -> !listed.contains(it.getKey()) && channels.contains(channelOf(it.getValue())));
        return new AsyncApi(copy);
    }

    private static String channelOf(JsonNode operation) {
        return operation.at("/channel/$ref").asString("").replace("#/channels/", "");
    }

    private static ObjectNode retained(ObjectNode entries, Collection<String> names) {
        return entries.retain(names.stream().map(AsyncApi::id).toList());
    }

    /// Copies what people have written about a value and its fields from the earlier schema.
    private static ObjectNode withProse(ObjectNode schema, JsonNode earlier) {
        PROSE.stream().filter(earlier::has).forEach(key -> schema.set(key, earlier.get(key)));
        schema.path("properties")
                .forEachEntry((name, field) ->
                        withProse(field.asObject(), earlier.path("properties").path(name)));
        for (String part : List.of("items", "additionalProperties")) {
            schema.path(part).asObjectOpt().ifPresent(value -> withProse(value, earlier.path(part)));
        }
        for (JsonNode subtype : schema.path("anyOf")) {
            earlier.path("anyOf")
                    .valueStream()
                    .filter(other -> other.path("title").equals(subtype.path("title")))
                    .forEach(other -> withProse(subtype.asObject(), other));
        }
        return schema;
    }

    private static ObjectNode reference(String path) {
        return JsonMapper.shared().createObjectNode().put("$ref", "#/" + path);
    }

    /// AsyncAPI allows fewer characters in its keys than CloudEvents in a type.
    private static String id(String name) {
        return name.replaceAll("[^\\w.-]", "_");
    }
}
