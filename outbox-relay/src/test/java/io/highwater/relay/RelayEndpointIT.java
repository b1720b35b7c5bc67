package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/// Tests the operators' HTTP API while the database and the broker are down.
@Tag("full")
class RelayEndpointIT {
    @TempDir
    private static Path directory;

    private static ConfigurableApplicationContext relay;

    @BeforeAll
    static void start() {
        relay = new SpringApplicationBuilder(OutboxRelayApplication.class)
                .run(
                        "--server.port=0",
                        "--highwater.relay.bootstrap-servers=localhost:1",
                        "--highwater.relay.port=1",
                        "--highwater.relay.data-directory=" + directory);
    }

    @AfterAll
    static void stop() {
        relay.close();
    }

    @Test
    void aSourceIsPausedAndGoesOn() throws Exception {
        assertThat(post("orders", "{\"action\": \"pause\"}").statusCode()).isEqualTo(200);
        assertThat(post("orders", "{\"action\": \"resume\"}").statusCode()).isEqualTo(200);
        assertThat(get("").body()).contains("orders", "payments");
    }

    @Test
    void aResnapshotThatCannotBeginIsNamedUntilItCan() throws Exception {
        var inTheWay = Files.createDirectory(directory.resolve("inventory.position.next"));

        post("inventory", "{\"action\": \"resnapshot\"}");

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(get("/inventory").body())
                        .contains(
                                "\"state\":\"WAITING\"",
                                "\"detail\":\"the resnapshot cannot begin: cannot write the position"));
        Files.delete(inTheWay);
        await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(directory.resolve("inventory.position")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        orders  | {"action": "explode"} | 400 | action
        orders  | {}                    | 400 | action
        nowhere | {"action": "pause"}   | 404 | source
        """)
    void whatCannotBeDoneIsToldWithWhatCan(String source, String body, int status, String field) throws Exception {
        var response = post(source, body);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith("application/problem+json");
        assertThat(response.body()).contains("\"field\":\"" + field + "\"", "must be one of");
    }

    @Test
    void anUnknownSourceIsAProblem() throws Exception {
        assertThat(get("/nowhere").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"action": "explode", "reason": "r"}                    | action
        {"action": "discard"}                                   | reason
        {"action": "discard", "reason": " "}                    | reason
        {"action": "redrive", "reason": "r", "operator": "a\\nb"} | operator
        """)
    void aDecisionAboutAQuarantinedRowNeedsAnActionAndAReason(String body, String field) throws Exception {
        var response = new Actuator(relay).post("/quarantine/some-row", body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("\"field\":\"" + field + "\"");
    }

    private static HttpResponse<String> post(String source, String body) throws Exception {
        return new Actuator(relay).post("/relay/" + source, body);
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return new Actuator(relay).fetch("/relay" + path);
    }
}
