package io.highwater.runner.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.kafka.internal.PropertiesFile;
import io.highwater.runner.DeploymentFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// Compares the manifests with the Compose settings, which they duplicate as kustomize reads only its own folder.
class ManifestsTest {
    private static final Path CHECKOUT = Path.of("").toAbsolutePath().getParent();
    private static final Path INFRASTRUCTURE = CHECKOUT.resolve("infrastructure");
    private static final Path BASE = INFRASTRUCTURE.resolve("kubernetes/base");
    private static final JsonNode COMPOSE =
            new DeploymentFiles(CHECKOUT).document("docker-compose.yml").path("services");

    /// The variables for published ports and for the profile `observability`.
    private static final List<String> ONLY_IN_COMPOSE = List.of(
            "HIGHWATER_PUBLISHED_ADDRESS",
            "HIGHWATER_CONSOLE_GREETING",
            "HIGHWATER_ZIPKIN_HOST",
            "HIGHWATER_ZIPKIN_PAGE");

    /// Returns Highwater's own programs that Compose starts without a profile.
    static Stream<String> services() {
        return COMPOSE.propertyStream()
                .filter(service -> !service.getValue().path("image").asString().matches("highwater/(postgres|redis)"))
                .filter(service -> !service.getValue().has("profiles"))
                .map(Map.Entry::getKey);
    }

    @Test
    void theServicesAreThoseOfCompose() {
        var files = manifest("services/kustomization.yaml").path("resources").valueStream();

        assertThat(files.map(JsonNode::asString))
                .containsExactlyInAnyOrderElementsOf(
                        services().map(service -> service + ".yaml").toList());
    }

    @ParameterizedTest
    @MethodSource("services")
    void aServiceIsToldTheSame(String service) {
        var told = new TreeMap<String, String>();
        for (JsonNode literal : manifest("kustomization.yaml").at("/configMapGenerator/0/literals")) {
            var parts = literal.asString().split("=", 2);
            told.put(parts[0], parts[1]);
        }
        told.putAll(environment(container("services/" + service + ".yaml")));
        told.remove(ServiceCatalog.FILE_VARIABLE);
        container("services/" + service + ".yaml").path("args").forEach(argument -> {
            var parts = argument.asString().substring("--".length()).split("=", 2);
            told.put(parts[0].replace('.', '_').toUpperCase(Locale.ROOT), parts[1]);
        });
        // Compose has one host name for all instances of a service.
        told.replaceAll((_, value) ->
                value.replace("-pods:", ":").replace("broker-1:9092,broker-2:9092,broker-3:9092", "broker:9092"));

        var expected = new TreeMap<String, String>();
        COMPOSE.path(service).path("environment").forEachEntry((name, value) -> {
            if (!value.isNull() && !ONLY_IN_COMPOSE.contains(name)) {
                expected.put(name, value.asString());
            }
        });
        assertThat(told).isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("services")
    void aServiceHasTheSameImageAndLimit(String service) {
        assertThat(container("services/" + service + ".yaml").path("image"))
                .isEqualTo(COMPOSE.path(service).path("image"));
        assertThat(limit(container("services/" + service + ".yaml")))
                .isEqualTo(COMPOSE.path(service).path("mem_limit").asString());
    }

    @Test
    void theBrokersHaveTheSameImage() {
        assertThat(container("broker/broker.yaml").path("image")).isEqualTo(COMPOSE.at("/broker-1/build/tags/0"));
    }

    @ParameterizedTest
    @CsvSource({"redis/redis.yaml, redis", "postgres/postgres.yaml, postgres"})
    void aServerHasTheImageThatComposeBuildsOn(String file, String stage) {
        assertThat(read(CHECKOUT.resolve("Dockerfile")).lines())
                .contains(
                        "FROM %s AS %s".formatted(container(file).path("image").asString(), stage));
    }

    @Test
    void theBrokersHaveTheSameMemory() {
        JsonNode broker = container("broker/broker.yaml");

        assertThat(environment(broker))
                .containsEntry(
                        "HIGHWATER_HEAP",
                        COMPOSE.at("/broker-1/environment/HIGHWATER_HEAP").asString());
        assertThat(limit(broker)).isEqualTo(COMPOSE.at("/broker-1/mem_limit").asString());
    }

    @Test
    void theBrokersLackOnlyTheListenerForTheMachine() throws IOException {
        var expected = new TreeMap<>(PropertiesFile.read(INFRASTRUCTURE.resolve("docker/broker.properties")));
        expected.replaceAll((_, value) -> value.replaceAll(",MACHINE:.*", ""));
        // In Kubernetes, the broker's Secret supplies this setting.
        expected.remove("listener.security.protocol.map");

        assertThat(PropertiesFile.read(BASE.resolve("broker/broker.properties")))
                .isEqualTo(expected);
    }

    @Test
    void postgresAndRedisHaveTheSameSettings() {
        for (String file : List.of("postgres/postgresql.conf", "redis/redis.conf")) {
            assertThat(BASE.resolve(file)).hasSameTextualContentAs(INFRASTRUCTURE.resolve(file));
        }
        assertThat(container("postgres/postgres.yaml").path("args")).isEqualTo(COMPOSE.at("/postgres/command"));
    }

    @Test
    void theDatabasesLackOnlyTheWellKnownPasswords() {
        assertThat(statements(BASE.resolve("postgres/init.sql")))
                .containsExactlyInAnyOrderElementsOf(statements(INFRASTRUCTURE.resolve("postgres/init.sql"))
                        .map(statement -> statement.replaceAll(" PASSWORD '\\w+'", ""))
                        .toList());
    }

    private static Stream<String> statements(Path script) {
        return read(script).lines().filter(line -> !line.startsWith("--")).map(line -> line.replace("\"", ""));
    }

    /// Returns a container's literal variables, without those that Kubernetes fills in.
    private static Map<String, String> environment(JsonNode container) {
        var values = new TreeMap<String, String>();
        for (JsonNode variable : container.path("env")) {
            if (variable.has("value")) {
                values.put(
                        variable.path("name").asString(), variable.path("value").asString());
            }
        }
        return values;
    }

    /// Returns a container's memory limit in Compose's notation.
    private static String limit(JsonNode container) {
        return container.at("/resources/limits/memory").asString().replace("Mi", "m");
    }

    private static JsonNode container(String file) {
        return manifest(file).requiredAt("/spec/template/spec/containers/0");
    }

    private static JsonNode manifest(String file) {
        return new DeploymentFiles(CHECKOUT).document(BASE.resolve(file).toString());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
