package io.highwater.runner.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DeploymentGeneratorTest {
    private static final Path SOURCES = Path.of("..").toAbsolutePath().normalize();

    private Path project;
    private Path base;
    private DeploymentGenerator generator;

    @BeforeEach
    void generate(@TempDir Path outside) throws IOException {
        project = outside.resolve("my work/clinic");
        base = project.resolve("infrastructure/kubernetes/base");
        new ProjectGenerator(SOURCES, project).write("clinic", null);
        generator = new DeploymentGenerator(SOURCES, project);
        generator.write();
    }

    @Test
    void aProjectGetsAlertsAndDashboardsButNothingOfTheShop() throws IOException {
        assertThat(generator.files())
                .allSatisfy((file, text) -> assertThat(text)
                        .as(file.toString())
                        .doesNotContainPattern("(?i)shop|\\borders\\b|order-|payment|inventory|notification|@[a-z]+@"));
        assertThat(project.resolve("infrastructure/prometheus/alerts.yml"))
                .content()
                .contains("SagaStuck", "SlowDisk");
        assertThat(project.resolve("infrastructure/grafana/dashboards/platform.json"))
                .content()
                .contains("saga_active");
        assertThat(base.resolve("kustomization.yaml")).content().doesNotContain("- redis");
    }

    @Test
    void aSecondRunFollowsTheListAndKeepsTheOverlay() throws IOException {
        Path overlay = Files.writeString(base.resolveSibling("overlays/bundled/kustomization.yaml"), "mine");
        assertThat(generator.write()).isEmpty();
        edit(project.resolve("services.yml"), "venue:\n", """
            hall:
              module: venue
              heap: 1g
              settings: {hall.motto: 'say "$(HOME)": #1'}
            """);

        assertThat(generator.write()).contains(base.resolve("services/venue.yaml"));

        assertThat(overlay).hasContent("mine");
        assertThat(base.resolve("services/venue.yaml")).doesNotExist();
        JsonNode container = JsonMapper.shared()
                .valueToTree(new Yaml()
                        .loadAll(Files.readString(base.resolve("services/hall.yaml")))
                        .iterator()
                        .next())
                .at("/spec/template/spec/containers/0");
        assertThat(container.path("image").asString()).isEqualTo("clinic/venue");
        assertThat(container.at("/args/0").asString()).isEqualTo("--hall.motto=say \"$$(HOME)\": #1");
        assertThat(container.at("/resources/limits/memory").asString()).isEqualTo("1280Mi");
    }

    @Test
    void aChangeByHandIsNeverLost() throws IOException {
        Path venue = base.resolve("services/venue.yaml");
        edit(venue, "50m", "70m");
        edit(base.resolve("services.yml"), "\n", "\r\n");
        assertThat(generator.write()).isEmpty();
        edit(project.resolve("services.yml"), "  port: 8051", "  port: 8051\n  heap: 200m");

        assertThatThrownBy(generator::write).hasMessageContaining("overlay").hasMessageEndingWith(venue.toString());
        assertThat(venue).content().contains("70m");
        assertThat(base.resolve("services.yml")).content().doesNotContain("200m");

        Files.delete(venue);
        generator.write();

        assertThat(venue).content().contains("200m");
    }

    @Test
    void aServiceCannotTakeTheSecretOfThePlatform() throws IOException {
        edit(project.resolve("services.yml"), "venue:\n", "keys:\n");

        assertThatThrownBy(generator::write).hasMessageContaining("'keys' is taken");
    }

    private static void edit(Path file, String text, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, replacement));
    }
}
