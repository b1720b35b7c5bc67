package io.highwater.system;

import static io.highwater.system.TopicRecords.header;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Validates every record in the platform's topics against `docs/asyncapi.yaml`: sender, type, key, headers, payload.
final class DescribedEvents {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));

    private final JsonNode api;

    private DescribedEvents() throws IOException {
        Object yaml = new Yaml().load(Files.readString(ROOT.resolve("docs/asyncapi.yaml")));
        api = JSON.valueToTree(yaml);
    }

    /// Validates all records and returns their event types.
    static List<String> check(Map<String, Object> client) throws IOException {
        var described = new DescribedEvents();
        return TopicRecords.in(client).stream()
                .filter(message -> described.api.get("channels").has(message.topic()))
                .map(described::check)
                .toList();
    }

    private String check(ConsumerRecord<byte[], byte[]> message) {
        var type = header(message, "ce_type");
        var what = "%s on %s".formatted(type, message.topic());
        var channel = api.get("channels").get(message.topic());
        assertThat(channel.get("messages").has(type)).as(what).isTrue();
        var sender = "%s-sends-%s".formatted(header(message, "ce_source").substring(1), message.topic());
        assertThat(api.get("operations").has(sender)).as(sender).isTrue();
        for (JsonNode name : api.at("/components/schemas/Envelope/required")) {
            assertThat(header(message, name.asString())).as(what + ": " + name).isNotEmpty();
        }
        var payload = JSON.readTree(message.value());
        assertThat(payload.path(channel.get("x-key").asString()).asString())
                .as(what + " has its key")
                .isEqualTo(new String(message.key(), UTF_8));
        checkShape(api.at("/components/messages").get(type).get("payload"), payload, what);
        return type;
    }

    /// Validates the subset of JSON Schema in use. Unlike a consumer, it also rejects undescribed fields.
    private static void checkShape(JsonNode schema, JsonNode value, String path) {
        switch (schema.get("type").asString()) {
            case "object" -> {
                assertThat(value.isObject()).as(path).isTrue();
                schema.get("required")
                        .forEach(name -> assertThat(value.hasNonNull(name.asString()))
                                .as(path + "." + name.asString())
                                .isTrue());
                value.properties().forEach(field -> {
                    var property = schema.get("properties").get(field.getKey());
                    assertThat(property).as(path + "." + field.getKey()).isNotNull();
                    if (!field.getValue().isNull()) {
                        checkShape(property, field.getValue(), path + "." + field.getKey());
                    }
                });
            }
            case "array" -> value.forEach(element -> checkShape(schema.get("items"), element, path + "[]"));
            case "integer" -> assertThat(value.isIntegralNumber()).as(path).isTrue();
            case "string" -> {
                assertThat(value.isString()).as(path).isTrue();
                checkFormat(schema.path("format").asString(""), value.asString());
            }
            default -> throw new AssertionError(path + ": no rule for " + schema);
        }
    }

    private static void checkFormat(String format, String text) {
        switch (format) {
            case "uuid" -> assertThat(UUID.fromString(text)).hasToString(text);
            case "date-time" -> assertThat(Instant.parse(text)).isNotNull();
            default -> assertThat(format).isEmpty();
        }
    }
}
