package io.highwater.console.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.highwater.console.access.Operator;
import io.highwater.console.settings.ConsoleSettings;
import io.highwater.console.settings.ServiceAddresses;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;

/// Uses two relays that are named as by the runner: the first is a standby, and the second streams.
class InstancesTest {
    private static final Operator OPERATOR = Operator.of(null);

    private final List<String> actions = new CopyOnWriteArrayList<>();
    private final HttpServer standby = start("standby", "\"state\": \"WAITING\", \"link\": \"STANDBY\"");
    private final HttpServer reader = start("reader", "\"state\": \"STREAMING\"");
    private final RelayClient relay;
    private final HealthChecks health;

    InstancesTest(@TempDir Path run) throws IOException {
        Files.writeString(run.resolve("outbox-relay-2.probe"), addressOf(reader) + "/actuator/health\n");
        var settings = new ConsoleSettings(Duration.ZERO, "", Set.of(), run.toString());
        var addresses = new ServiceAddresses(
                new MockEnvironment().withProperty("highwater.console.outbox-relay", addressOf(standby)));
        var instances = new Instances(settings, addresses, false);
        relay = new ServiceClients(addresses, instances).outboxRelay();
        health = new HealthChecks(addresses, instances);
    }

    @AfterEach
    void stop() {
        standby.stop(0);
        reader.stop(0);
    }

    @Test
    void theReaderSpeaksForASourceAndIsPausedLast() {
        assertThat(relay.sources(OPERATOR).sources().values()).singleElement().matches(RelayClient.Source::isFlowing);

        relay.act(OPERATOR, "orders", Map.of("action", "pause"));
        assertThat(actions).containsExactly("standby /actuator/relay/orders", "reader /actuator/relay/orders");
    }

    @Test
    void onlyTheReaderTakesASnapshot() {
        relay.act(OPERATOR, "orders", Map.of("action", "resnapshot"));

        assertThat(actions).containsExactly("reader /actuator/relay/orders");
    }

    @Test
    void anActionThatMissesTheReaderIsNoSuccess() {
        reader.stop(0);

        assertThatThrownBy(() -> relay.act(OPERATOR, "orders", Map.of("action", "resnapshot")))
                .hasMessageContaining("Only standbys");
        assertThat(actions).isEmpty();
        assertThatThrownBy(() -> relay.act(OPERATOR, "orders", Map.of("action", "pause")))
                .hasMessageContaining("1 of 2 relays");
    }

    @Test
    void aServiceIsDownOnlyWithItsLastInstance() {
        standby.stop(0);
        relay.decide(OPERATOR, "a b/%", Map.of("action", "discard"));
        assertThat(actions).containsExactly("reader /actuator/quarantine/a%20b%2F%25");
        assertThat(health.of(OPERATOR, "outbox-relay"))
                .extracting(Health::isDown, Health::well, Health::instances)
                .containsExactly(false, 1, 2);

        reader.stop(0);
        assertThat(health.of(OPERATOR, "outbox-relay").isDown()).isTrue();
    }

    @Test
    void anActionThatMayHaveHappenedIsNotSentAgain() {
        assertThatThrownBy(() -> relay.decide(OPERATOR, "unanswered", Map.of("action", "redrive")))
                .hasMessageContaining("has not answered");

        assertThat(actions).containsExactly("standby /actuator/quarantine/unanswered");
    }

    private HttpServer start(String name, String source) throws IOException {
        byte[] answer = """
            {"status": "UP", "sources": {"orders": {%s, "lagSeconds": 0, "sent": 0, "restarts": 0}}}
            """.formatted(source).getBytes(StandardCharsets.UTF_8);
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.take()), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getRawPath();
                if (exchange.getRequestMethod().equals("POST")) {
                    actions.add(name + " " + path);
                }
                if (!path.endsWith("unanswered")) {
                    exchange.getResponseHeaders().add("Content-Type", "application/json");
                    exchange.sendResponseHeaders(200, answer.length);
                    exchange.getResponseBody().write(answer);
                }
            }
        });
        server.start();
        return server;
    }

    private static String addressOf(HttpServer server) {
        return "http://localhost:" + server.getAddress().getPort();
    }
}
