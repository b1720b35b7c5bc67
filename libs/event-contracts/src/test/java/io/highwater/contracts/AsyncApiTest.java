package io.highwater.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/// Checks `docs/asyncapi.yaml` and `docs/events.md` against the contracts. The system tests check the actual records.
class AsyncApiTest {
    private static final Path DOCS = Path.of("../../docs");

    private static final String DIALECT = "application/schema+json;version=draft-2020-12";

    private final Map<String, Object> api = read();

    @Test
    void everyTopicIsDescribed() {
        var topics = Arrays.stream(Topics.class.getFields())
                .filter(field -> Modifier.isStatic(field.getModifiers()))
                .map(AsyncApiTest::constant)
                .toList();

        assertThat(at(api, "channels").keySet()).containsExactlyInAnyOrderElementsOf(topics);
        var known = new ArrayList<Object>(Topics.all());
        known.add(Topics.REVIEW_REQUESTS);
        assertThat(known).containsExactlyInAnyOrderElementsOf(topics);
    }

    @Test
    void everyMessageTravelsOnOneTopic() throws Exception {
        var onTopics = at(api, "channels").values().stream()
                .flatMap(channel -> at(channel, "messages").keySet().stream())
                .toList();

        assertThat(onTopics).containsExactlyInAnyOrderElementsOf(contracts());
        assertThat(at(api, "components", "messages").keySet()).containsExactlyInAnyOrderElementsOf(contracts());
    }

    @Test
    void everyPayloadRefersToItsPublishedSchema() {
        at(api, "components", "messages").forEach((type, message) -> {
            var schema =
                    DOCS.resolve(String.valueOf(at(message, "payload", "schema").get("$ref")));

            assertThat(schema).isRegularFile().hasFileName(type + ".json");
            // Without `schemaFormat`, AsyncAPI treats each schema as draft 07.
            assertThat(at(message, "payload")).containsEntry("schemaFormat", DIALECT);
            assertThat(schema).content().contains("\"$schema\": \"https://json-schema.org/draft/2020-12/schema\"");
        });
    }

    @Test
    void everyTopicHasASender() {
        var senders = at(api, "operations").entrySet().stream()
                .filter(operation -> at(operation.getValue()).get("action").equals("send"))
                .map(operation -> operation.getKey().replaceFirst(".*-sends-", ""))
                .collect(Collectors.toSet());

        assertThat(senders).isEqualTo(at(api, "channels").keySet());
    }

    @Test
    void thePageForPeopleNamesEveryTopicAndMessage() throws Exception {
        var page = Files.readString(DOCS.resolve("events.md"));

        assertThat(at(api, "channels").keySet())
                .allSatisfy(topic -> assertThat(page).contains("`" + topic + "`"));
        assertThat(contracts())
                .allSatisfy(type -> assertThat(page).contains("`" + type.substring(0, type.lastIndexOf('.')) + "`"));
    }

    private static Set<String> contracts() throws Exception {
        return SchemasTest.messages()
                .map(message -> message.getAnnotation(MessageType.class).value())
                .collect(Collectors.toSet());
    }

    private static Map<String, Object> read() {
        try {
            return new Yaml().load(Files.readString(DOCS.resolve("asyncapi.yaml")));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked") // The keys of these YAML mappings are strings.
    private static Map<String, Object> at(Object mapping, String... path) {
        var found = (Map<String, Object>) mapping;
        for (var name : List.of(path)) {
            found = (Map<String, Object>) found.get(name);
        }
        return found;
    }

    private static String constant(java.lang.reflect.Field field) {
        try {
            return String.valueOf(field.get(null));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
