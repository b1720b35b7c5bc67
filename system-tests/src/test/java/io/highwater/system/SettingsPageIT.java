package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/// Compares `docs/settings.md` with the configuration metadata that the build has written for services and libraries.
class SettingsPageIT {
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));
    private static final String METADATA = "target/classes/META-INF/spring-configuration-metadata.json";

    @Test
    void everyPropertyIsOnThePage() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/settings.md"));

        assertThat(properties())
                .contains("highwater.listener.attempts", "highwater.order.keep")
                .filteredOn(name -> !page.contains("`" + name + "`") && !page.contains("`" + name + ".<name>"))
                .as("properties that docs/settings.md lacks")
                .isEmpty();
    }

    private static List<String> properties() throws IOException {
        try (var services = Files.list(ROOT);
                var libraries = Files.list(ROOT.resolve("libs"))) {
            return Stream.concat(services, libraries)
                    .map(module -> module.resolve(METADATA))
                    .filter(Files::exists)
                    .flatMap(file -> JsonMapper.shared()
                            .readTree(file)
                            .path("properties")
                            .valueStream())
                    .filter(property -> !property.has("deprecation"))
                    .map(property -> property.path("name").asString())
                    .filter(name -> name.startsWith("highwater."))
                    .toList();
        }
    }
}
