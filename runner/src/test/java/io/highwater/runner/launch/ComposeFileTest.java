package io.highwater.runner.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.DeploymentFiles;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import io.highwater.runner.topology.SharedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the compose file and the runner cannot read from one place: the processes' names, and those of their settings.
class ComposeFileTest {
    private static final Path CHECKOUT = Path.of("").toAbsolutePath().getParent();

    /// Of the images' entry point, and what the runner does itself: naming the instances, and the greeting.
    private static final List<String> ONLY_IN_CONTAINERS = List.of(
            "HIGHWATER_COMPILER",
            "HIGHWATER_HEAP",
            "HIGHWATER_DATA",
            "HIGHWATER_PUBLISHED_ADDRESS",
            "HIGHWATER_ZIPKIN_HOST",
            "HIGHWATER_ZIPKIN_PAGE",
            "HIGHWATER_CONSOLE_INSTANCES_BY_DNS",
            "HIGHWATER_CONSOLE_GREETING");

    @TempDir
    private Path data;

    private String file = "";
    private Map<String, Map<String, Object>> services = Map.of();
    private List<ProcessSpec> processes = List.of();

    @BeforeEach
    void read() throws IOException {
        file = Files.readString(CHECKOUT.resolve("docker-compose.yml"));
        Map<String, Map<String, Map<String, Object>>> content =
                DeploymentFiles.yaml().load(file);
        services = content.getOrDefault("services", Map.of());
        processes = new Processes(
                        new Installation(CHECKOUT, new RunDirectory(data)),
                        Ports.of(0, Map.of()).withConnect(0))
                .supervised(ProcessLayout.USUAL);
    }

    @Test
    void everyProcessIsAContainerOfItsName() {
        assertThat(services)
                .containsKeys(processes.stream().map(ProcessSpec::name).toArray(String[]::new));
    }

    @Test
    void aServiceIsToldTheSameInAContainerAsInAProcess() {
        for (ProcessSpec process : processes) {
            if (process.kind() == ProcessSpec.Kind.SERVICE) {
                var told = new TreeSet<>(environment(process.name()).keySet());
                told.removeAll(ONLY_IN_CONTAINERS);
                // A process has them from the runner's environment.
                told.removeIf(
                        name -> name.matches(
                                "(HIGHWATER_(KAFKA|TOPICS|REST|CONSOLE_TRACE|ORDER_ADMISSION)|SPRING_SECURITY|LOGGING|OTEL)_.*"));

                assertThat(process.environment().keySet()).as(process.name()).containsAll(withoutModes(told));
            }
        }
    }

    @Test
    void whatIsSharedIsUsed() {
        Pattern variable = Pattern.compile("\\$\\{(HIGHWATER_(COMPILER|(LISTEN|PORT|HEAP)_[A-Z0-9_]+))(:-\\w+)?}");
        var used = variable.matcher(file).results().map(found -> found.group(1));

        assertThat(new TreeSet<>(used.toList()))
                .isEqualTo(new TreeSet<>(SharedSettings.read(Map.of()).byName().keySet().stream()
                        .filter(name -> name.startsWith("HIGHWATER_"))
                        .filter(name -> ServiceCatalog.current().services().stream()
                                .filter(ServiceDefinition::external)
                                .noneMatch(service -> name.matches(
                                        SharedSettings.variable("HIGHWATER_(PORT|HEAP)_", service.name()))))
                        // Containers do not share a JVM.
                        .filter(name -> !name.equals("HIGHWATER_HEAP_APPLICATIONS"))
                        .toList()));
    }

    @Test
    void thePlatformsOwnImagesAreBuiltAndNeverPulled() {
        var built = services.values().stream()
                .filter(service -> service.containsKey("build"))
                .map(service -> service.get("image"))
                .toList();

        assertThat(services.values())
                .filteredOn(service -> service.get("image").toString().startsWith("highwater/"))
                .isNotEmpty()
                .allSatisfy(service -> {
                    assertThat(service.get("image")).isIn(built);
                    assertThat(service.get("pull_policy")).isEqualTo("never");
                });
    }

    /// Whether a container may read it would depend on the umask of the checkout, and on SELinux.
    @Test
    void noFileOfTheCheckoutIsMounted() {
        assertThat(file.lines()).noneMatch(line -> line.matches("[^#]*\\./.*"));
    }

    @Test
    void noFileOfAnImageKeepsTheModeOfTheCheckout() throws IOException {
        assertThat(Files.readAllLines(CHECKOUT.resolve("Dockerfile")).stream()
                        .dropWhile(line -> !line.endsWith(" AS postgres"))
                        .filter(line -> line.startsWith("COPY ")))
                .isNotEmpty()
                .allMatch(line -> line.matches("COPY --(from|chmod)=.*"));
    }

    /// The runner gives the mode as an argument.
    private static List<String> withoutModes(TreeSet<String> names) {
        return names.stream().filter(name -> !name.endsWith("_MODE")).toList();
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> environment(String service) {
        return Stream.ofNullable(services.get(service))
                .map(definition -> (Map<String, Object>) definition.getOrDefault("environment", Map.of()))
                .findFirst()
                .orElse(Map.of());
    }
}
