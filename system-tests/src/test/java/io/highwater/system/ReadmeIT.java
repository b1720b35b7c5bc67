package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.platform.Addresses;
import io.highwater.runner.platform.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// The first `curl` of a README, as it stands there.
@EnabledIf(value = "io.highwater.system.Installed#hasCurl", disabledReason = "needs the package curl")
@ExtendWith(PlatformLifecycle.class)
class ReadmeIT {
    private static final Pattern CURL = Pattern.compile("(?m)^curl (.*\\\\\\n)*.*");

    private final Platform platform = Platform.running();

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "build/archives/platform/README.md"})
    void itPlacesAnOrderWhoseSagaAndNotificationsAreInTheLog(String readme) throws IOException, InterruptedException {
        var curl = CURL.matcher(Files.readString(Path.of(System.getProperty("repository.root"), readme)));
        assertThat(curl.find()).isTrue();

        String order =
                JsonMapper.shared().readTree(run(curl.group())).path("orderId").asString();

        assertThat(order).isNotEmpty();
        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(platform.log("platform").lines().filter(line -> line.contains(order)))
                        .anyMatch(line -> line.matches("saga-orchestrator .* completed .*"))
                        .anyMatch(line -> line.matches("notification-service .* is SENT .*OrderShipped.*")));
    }

    /// curl's own settings lead it to the ports of the tests, so the command stays as it is.
    private String run(String command) throws IOException, InterruptedException {
        var directory = platform.directory();
        String token = Addresses.in(directory)
                .token()
                .map("header = \"Authorization: Bearer %s\""::formatted)
                .orElse("");
        Files.writeString(
                home.resolve(".curlrc"), """
                    silent
                    show-error
                    noproxy = "*"
                    connect-to = "localhost:8081:localhost:%s"
                    %s
                    """.formatted(directory.ports().of(Ports.ORDER), token));
        var shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        shell.environment().put("CURL_HOME", home.toString());
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
