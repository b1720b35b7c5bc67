package io.highwater.runner.generator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.DeploymentFiles;
import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the generator on a copy of the checkout's files, with service names that a user is unlikely to have added.
class ServiceGeneratorTest {
    private static final Path SOURCES = Path.of("..").toAbsolutePath().normalize();
    private static final String NAME = "trial-cards";

    @TempDir
    private Path checkout;

    @TempDir
    private Path outside;

    @BeforeEach
    void copyTheCheckout() throws IOException {
        var parts = new HashSet<Path>();
        Template.in(SOURCES, ServiceGenerator.TEMPLATE).insertions().keySet().stream()
                .map(SOURCES::resolve)
                .forEach(parts::add);
        Stream.of(
                        ".env",
                        "service-template/pom.xml",
                        "service-template/src",
                        "service-template/generator",
                        "infrastructure/generated.txt",
                        "infrastructure/grafana",
                        "infrastructure/kubernetes")
                .map(SOURCES::resolve)
                .forEach(parts::add);
        for (Path part : parts) {
            for (var file : files(part).entrySet()) {
                Path copy = checkout.resolve(SOURCES.relativize(file.getKey()));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, file.getValue());
            }
        }
    }

    @Test
    void newServicesAreInEveryFile() throws IOException {
        assertThat(generator(NAME).addModule().byHand()).isEmpty();
        assertThat(generator("trial-courier8050").addModule().byHand()).isEmpty();

        new DeploymentGenerator(checkout, checkout).write();
        new DeploymentFiles(checkout).assertInStep();
        var catalog = ServiceCatalog.read(checkout.resolve("services.yml"));
        assertThat(catalog.databases()).endsWith("trial_cards", "trial_courier8050");
        assertThat(catalog.readersOf("trial_cards_commands")).containsExactly(NAME);
        assertThat(catalog.get("saga-orchestrator").writes()).contains("trial_cards_commands");
        assertThat(checkout.resolve("trial-courier8050/src/main/resources/application.properties"))
                .content()
                .contains(
                        "name=trial-courier8050\n",
                        "database=trial_courier8050\n",
                        "\nhighwater.saga.endpoints.enabled=true\n",
                        "port=" + catalog.get("trial-courier8050").port());
    }

    @Test
    void theCodeHasEachFormOfTheNameAndNothingOfTheTemplates() throws IOException {
        generator(NAME).addModule();

        Path code = checkout.resolve("trial-cards/src/main/java/com/example/trialcards");
        assertThat(code.resolve("TrialCardsApplication.java"))
                .content()
                .contains("package com.example.trialcards;", "class TrialCardsApplication");
        assertThat(code.resolve("booking/Messages.java"))
                .content()
                .contains("\"trial_cards_events\"", "\"BookTrialCards.v1\"");
        assertThat(files(checkout.resolve(NAME)).values())
                .allSatisfy(text -> assertThat(text).doesNotContainIgnoringCase("courier", "template", "@Tag"));
    }

    @Test
    void theLongestNameFitsTheLinesOfTheFormatter() throws IOException {
        generator("x".repeat(Names.MAX_LENGTH)).writeProject(outside);

        assertThat(files(outside.resolve("src")).values().stream().flatMap(String::lines))
                .isNotEmpty()
                .allMatch(line -> line.length() <= 120);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        payment-service  | the service payment-service
        paymentservice   | the service payment-service
        payments         | the database of payment-service
        payment          | a topic of payment-service
        notification     | notification-service in the log
        order-insights-x | the consumer groups of order-insights
        infrastructure   | is taken by
        common           | the platform
        zipkin           | docker-compose.yml
        applications     | the platform
        hosts            | the console
        class            | Java
        instance-of      | Java
        user             | SQL
        pg-tools         | SQL
        no               | YAML
        aux              | Windows
        cards-2          | ends with a number
        2fa              | no legal name
        Cards            | no legal name
        gift_cards       | no legal name
        cards-           | no legal name
        ../cards         | no legal name
        größe            | no legal name
        ''               | no legal name
        a-name-that-is-longer-than-forty-characters | at most 40
        """)
    void aNameIsRefusedBeforeAnyFileIsWritten(String name, String reason) throws IOException {
        var before = files(checkout);

        assertThatThrownBy(() -> generator(name).addModule())
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining(reason);
        assertThat(files(checkout)).isEqualTo(before);
    }

    @Test
    void filesThatTheUserHasChangedAreKeptAsTheyAre() throws IOException {
        Path list = checkout.resolve("services.yml");
        Files.writeString(list, Files.readString(list).strip().replace("\n", "\r\n"));
        Path prometheus = Files.writeString(checkout.resolve("infrastructure/prometheus/prometheus.yml"), "# mine");
        Files.delete(checkout.resolve("docker-compose.scale.yml"));

        var result = generator(NAME).addModule();

        assertThat(result.byHand()).singleElement().asString().contains("prometheus.yml", "- trial-cards");
        assertThat(prometheus).hasContent("# mine");
        assertThat(list).content().contains("\r\n\r\ntrial-cards:\r\n").doesNotContainPattern("[^\r]\n");
    }

    @Test
    void aProjectOutsideHasTheBomAndAnEntryForTheList() throws IOException {
        var before = files(checkout);

        generator(NAME).writeProject(outside);

        assertThat(files(checkout)).isEqualTo(before);
        assertThat(outside.resolve("pom.xml"))
                .content()
                .contains("highwater-bom", "highwater-test-kit")
                .doesNotContain("@", "${revision}");
        Path list = Files.writeString(
                checkout.resolve("services.yml"),
                Files.readString(outside.resolve("service.yml")),
                StandardOpenOption.APPEND);
        assertThat(ServiceCatalog.read(list).get(NAME).external()).isTrue();
    }

    @Test
    void aProjectIsNotWrittenAmongOtherFiles() throws IOException {
        Path notes = Files.writeString(outside.resolve("notes"), "mine");

        assertThatThrownBy(() -> generator(NAME).writeProject(outside)).hasMessageContaining("is not empty");
        assertThatThrownBy(() -> generator(NAME).writeProject(notes)).hasMessageContaining("is not a folder");
        assertThat(files(outside)).isEqualTo(Map.of(notes, "mine"));
    }

    private ServiceGenerator generator(String name) {
        return new ServiceGenerator(checkout, new ServiceName(name));
    }

    private static Map<Path, String> files(Path root) throws IOException {
        var files = new HashMap<Path, String>();
        try (var all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, new String(Files.readAllBytes(file), UTF_8));
            }
        }
        return files;
    }
}
