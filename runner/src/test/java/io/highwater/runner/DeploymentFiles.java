package io.highwater.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.kafka.internal.PropertiesFile;
import io.highwater.runner.generator.DeploymentGenerator;
import io.highwater.runner.topology.SharedSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the deployment files of a checkout that duplicate information from `services.yml`.
public record DeploymentFiles(Path checkout) {
    /// Returns a parser with a raised alias limit, because each service adds aliases to a Compose file.
    public static Yaml yaml() {
        var options = new LoaderOptions();
        options.setMaxAliasesForCollections(1_000);
        options.setAllowDuplicateKeys(false);
        return new Yaml(options);
    }

    /// Fails, naming the file, if one lacks a service or contradicts `services.yml`.
    public void assertInStep() throws IOException {
        var catalog = ServiceCatalog.read(checkout.resolve(ServiceCatalog.FILE));
        for (String module : catalog.modules()) {
            assertBuilt(module);
        }
        var watched = new ArrayList<String>();
        for (ServiceDefinition service : catalog.withoutExternal().services()) {
            assertInCompose(service);
            if (service.hasDatabase()) {
                assertDatabase(service);
            }
            if (!List.of(ServiceCatalog.CONSOLE, ServiceCatalog.CONNECT).contains(service.name())) {
                assertDeployed(service);
                watched.add(service.name());
            }
        }
        assertThat(list("infrastructure/prometheus/prometheus.yml", "/scrape_configs/0/dns_sd_configs/0/names"))
                .as("prometheus.yml")
                .containsExactlyInAnyOrderElementsOf(watched);
        new DeploymentGenerator(checkout, checkout)
                .files()
                .forEach((file, text) -> assertThat(file)
                        .as("run './highwater new deployment'")
                        .content()
                        .isEqualToNormalizingNewlines(text));
    }

    private void assertBuilt(String module) throws IOException {
        assertHas("pom.xml", "<module>%s<", module);
        assertHas("system-tests/pom.xml", "<artifactId>%s<", module);
        assertHas("build/archives/platform/pom.xml", "(?s)<artifactId>%1$s<.*:%1$s:jar", module);
        assertHas("Dockerfile", "COPY %1$s %1$s", module);
        assertHas("Dockerfile", "--projects (.*,)?%s,", module);
        assertHas("infrastructure/docker/extract-layers", "(services=.*|extract)[( ]%s[)\\s]", module);
    }

    private void assertInCompose(ServiceDefinition service) throws IOException {
        JsonNode compose = document("docker-compose.yml");
        JsonNode container = compose.path("services").path(service.name());
        String volume = "secrets-" + service.name();
        assertThat(container.at("/ports/0").asString(""))
                .as("the port of %s in docker-compose.yml and .env", service.name())
                .endsWith(":" + service.port() + ":8080");
        assertThat(container.at("/environment/HIGHWATER_HEAP").asString(""))
                .as("the heap of %s in docker-compose.yml and .env", service.name())
                .isEqualTo(service.heap());
        assertThat(compose.path("volumes").propertyNames()).contains(volume);
        assertThat(compose.at("/services/secrets/volumes").valueStream().map(JsonNode::asString))
                .contains(volume + ":/secrets/" + service.name());
        assertHas("Dockerfile", "(?s)cd /secrets.* %s\\s", service.name());
    }

    private void assertDatabase(ServiceDefinition service) throws IOException {
        assertHas("infrastructure/postgres/init.sql", "CREATE DATABASE %1$s OWNER %1$s;", service.database());
    }

    private void assertDeployed(ServiceDefinition service) throws IOException {
        String name = service.name();
        String address = SharedSettings.variable("HIGHWATER_CONSOLE_", name);
        assertHas("docker-compose.yml", "%s: http://%s:8080", address, name);
        assertHas("docker-compose.scale.yml", "\n  %s:", name);
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not on the class path
    private void assertHas(String file, String pattern, Object... names) throws IOException {
        String regex = pattern.formatted(names);
        assertThat(Files.readString(checkout.resolve(file)))
                .withFailMessage("%s lacks what services.yml has: %s", file, regex)
                .containsPattern(regex);
    }

    private Stream<String> list(String file, String pointer) throws IOException {
        return document(file).at(pointer).valueStream().map(JsonNode::asString);
    }

    /// Parses a file's first YAML document, resolving its variables from `.env` or their defaults.
    public JsonNode document(String file) {
        try {
            Map<String, String> shared = PropertiesFile.read(checkout.resolve(".env"));
            String text = Pattern.compile("\\$\\{(\\w+)(?::-)?([^}]*)}")
                    .matcher(Files.readString(checkout.resolve(file)))
                    .replaceAll(variable ->
                            Matcher.quoteReplacement(shared.getOrDefault(variable.group(1), variable.group(2))));
            return JsonMapper.shared()
                    .valueToTree(yaml().loadAll(text).iterator().next());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
