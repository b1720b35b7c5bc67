package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.directory.Addresses;
import io.highwater.runner.shop.ShopServices;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Runs the first `curl` command of a README verbatim.
@ParameterizedClass
@ValueSource(strings = {"README.md", "build/archives/platform/README.md"})
@ExtendWith(PlatformLifecycle.class)
class ReadmeIT {
    private static final Pattern CURL = Pattern.compile("(?m)^curl (.*\\\\\\n)*.*");

    /// Matches the whole command, so that no part of it is untested.
    private static final Pattern POST =
            Pattern.compile("curl localhost:8081(?<path>/\\S*) -H '(?<header>[\\w-]+): (?<value>[^']*)'"
                    + "(?: |\\\\\\n)+-d '(?<body>[^']*)'");

    private final Platform platform = Platform.running();
    private final String command;

    @TempDir
    private Path home;

    ReadmeIT(String readme) throws IOException {
        var curl = CURL.matcher(Files.readString(Path.of(System.getProperty("repository.root"), readme)));
        assertThat(curl.find()).isTrue();
        command = curl.group();
    }

    /// Sends the request from Java, because curl may not be installed.
    @Test
    void itsRequestPlacesAnOrderWhoseSagaAndNotificationsAreInTheLog() throws IOException, InterruptedException {
        var post = POST.matcher(command);
        assertThat(post.matches()).as("%s is like %s", command, POST).isTrue();
        int port = platform.directory().ports().of(ShopServices.ORDER);
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + post.group("path")))
                .header(post.group("header"), post.group("value"))
                .POST(BodyPublishers.ofString(post.group("body")));
        Addresses.in(platform.directory())
                .token()
                .ifPresent(token -> request.header("Authorization", "Bearer " + token));

        try (var client = HttpClient.newHttpClient()) {
            awaitInTheLog(client.send(request.build(), BodyHandlers.ofString()).body());
        }
    }

    @Test
    @EnabledIf(value = "io.highwater.system.Installed#hasCurl", disabledReason = "needs the package curl")
    @Tag("full")
    void itDoesTheSameInAShell() throws IOException, InterruptedException {
        awaitInTheLog(runInAShell());
    }

    @Test
    void theCommandForPowerShellIsTheSameRequest() {
        var post = POST.matcher(command);
        assertThat(post.matches()).isTrue();

        assertThat(Path.of(System.getProperty("repository.root"), "docs/systems.md"))
                .content()
                .containsIgnoringWhitespaces(
                        "Invoke-RestMethod http://localhost:8081%s -Method Post -ContentType %s ` -Body '%s'"
                                .formatted(post.group("path"), post.group("value"), post.group("body")));
    }

    private void awaitInTheLog(String answer) {
        String order = JsonMapper.shared().readTree(answer).path("orderId").asString();

        assertThat(order).as(answer).isNotEmpty();
        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(platform.log("platform").lines().filter(line -> line.contains(order)))
                        .anyMatch(line -> line.matches("saga-orchestrator .* completed .*"))
                        .anyMatch(line ->
                                line.matches("notification-service .* e-mail to alice: .*OrderShipped.*SENT.*")));
    }

    /// Runs the unmodified command, with a `.curlrc` that redirects it to the test ports.
    private String runInAShell() throws IOException, InterruptedException {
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
                    """.formatted(directory.ports().of(ShopServices.ORDER), token));
        var shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        shell.environment().put("CURL_HOME", home.toString());
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
