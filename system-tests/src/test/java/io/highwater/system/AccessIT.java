package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.kafka.internal.AccessSettings;
import io.highwater.kafka.internal.PropertiesFile;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// On a secured platform every party can do its own work, and nothing else.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class AccessIT {
    private static final String CUSTOMER = "auth0|a/b%c";

    private final Platform platform = Platform.secured();
    private final RunDirectory directory = platform.directory();
    private final Secrets secrets = directory.secrets();
    private final HttpClient http = HttpClient.newHttpClient();

    private String token(String user) {
        return new Tokens(secrets).issue(user, "customer", Duration.ofHours(1));
    }

    private HttpResponse<String> send(String token, String service, String route, String body) throws Exception {
        String[] words = route.split(" ");
        var request = HttpRequest.newBuilder(
                        URI.create(Addresses.local(directory.ports()).of(service) + words[1]))
                .header("Content-Type", "application/json")
                .method(words[0], BodyPublishers.ofString(body));
        return http.send(
                (token.isEmpty() ? request : request.header("Authorization", "Bearer " + token)).build(),
                BodyHandlers.ofString());
    }

    private int status(String token, String service, String route) throws Exception {
        return send(token, service, route, "{}").statusCode();
    }

    @Test
    void theDemoGoesAsAnnounced() {
        Platform.Result demo = platform.runner(Duration.ofMinutes(3), "demo");
        assertThat(demo.exitCode()).as(demo.output()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "saga-orchestrator, GET /sagas",
        "saga-orchestrator, POST /sagas/0198c0de-0000-7000-8000-000000000000/compensate",
        "notification-service, POST /dlq/redrive",
        "notification-service, POST /dlq/discard",
        "notification-service, GET /providers/SMS/messages",
        "order-service, GET /ledgers/orders",
        "payment-service, POST /ledgers/payments/repairs",
        "inventory-service, PUT /stock/book",
        "payment-service, PUT /customers/alice/credit",
        "order-insights, GET /insights",
        "order-insights, GET /insights/customers/bob/open-orders",
        "order-insights, POST /insights/rebuild",
        "outbox-relay, POST /actuator/relay/orders",
        "order-service, GET /actuator/readmodels",
        "order-service, GET /actuator/scheduledmessages",
        "order-service, POST /actuator/erasure"
    })
    void operatorRoutesNeedAnOperator(String service, String route) throws Exception {
        assertThat(status("", service, route)).isEqualTo(401);
        assertThat(status(token("alice"), service, route)).isEqualTo(403);
    }

    @Test
    void aBadTokenIsRefusedWithAProblem() throws Exception {
        var tokens = new Tokens(secrets);
        String good = tokens.issue("root", "operator", Duration.ofHours(1));
        String forged = good.replaceAll("[^.]+$", token("alice").replaceAll(".*\\.", ""));
        for (String bad : List.of("no token", forged, tokens.issue("root", "operator", Duration.ofHours(-1)))) {
            var response = send(bad, ShopServices.SAGA, "GET /sagas", "");
            assertThat(response.statusCode()).isEqualTo(401);
            assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
            assertThat(response.body()).doesNotContain(bad);
        }
        assertThat(status(good, ShopServices.SAGA, "GET /sagas")).isEqualTo(200);
        assertThat(status(token(""), ShopServices.ORDER, "GET /orders")).isEqualTo(403);
    }

    @Test
    void aCustomerReachesOnlyOwnData() throws Exception {
        String own = platform.runner(Duration.ofMinutes(1), "token", "--user", CUSTOMER)
                .output()
                .lines()
                .toList()
                .getLast();
        String other = token("another");
        String wish = "{\"userId\": \"%s\", \"lines\": [{\"sku\": \"book\", \"quantity\": 1}]}".formatted(CUSTOMER);
        assertThat(send(other, ShopServices.ORDER, "POST /orders", wish).statusCode())
                .isEqualTo(403);
        String order = JsonMapper.shared()
                .readTree(send(own, ShopServices.ORDER, "POST /orders", wish).body())
                .path("orderId")
                .asString();
        Shop.of(platform).awaitStatus(order, "SHIPPED");
        for (String line : """
            order-service|GET /orders/{order}|404|200
            order-service|GET /orders/{order}/events|404|200
            order-service|POST /orders/{order}/cancel|404|409
            order-service|POST /orders/{order}/return|404|202
            order-service|GET /orders?userId={user}|403|200
            payment-service|GET /payments/{order}|404|200
            payment-service|GET /customers/{user}/credit|403|200
            notification-service|GET /users/{user}/preferences|403|200
            notification-service|PUT /users/{user}/preferences|403|422
            notification-service|GET /notifications?userId={user}|403|200
            """.replace("{order}", order)
                .replace("{user}", URLEncoder.encode(CUSTOMER, UTF_8))
                .lines()
                .toList()) {
            String[] row = line.split("\\|");
            assertThat(List.of(status("", row[0], row[1]), status(other, row[0], row[1]), status(own, row[0], row[1])))
                    .as(line)
                    .containsExactly(401, Integer.valueOf(row[2]), Integer.valueOf(row[3]));
        }
        for (var list : Map.of(ShopServices.ORDER, "GET /orders", ShopServices.NOTIFICATION, "GET /notifications")
                .entrySet()) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            send(own, list.getKey(), list.getValue(), "").body().contains(order));
            assertThat(send(other, list.getKey(), list.getValue(), "").body()).doesNotContain("orderId");
            assertThat(send("", list.getKey(), "GET /actuator/prometheus", "").body())
                    .contains("jvm_")
                    .doesNotContain("auth0", order);
            assertThat(send("", list.getKey(), "GET /actuator/health", "").body())
                    .contains("UP")
                    .doesNotContain("details");
        }
    }

    @Test
    void aCustomerErasesOnlyOwnData() throws Exception {
        String user = "leaving-" + UUID.randomUUID();
        String path = " /users/" + user + "/preferences";

        assertThat(status("", ShopServices.NOTIFICATION, "DELETE" + path)).isEqualTo(401);
        assertThat(status(token("another"), ShopServices.NOTIFICATION, "DELETE" + path))
                .isEqualTo(403);
        assertThat(send(token(user), ShopServices.NOTIFICATION, "GET" + path, "")
                        .body())
                .contains("EMAIL");
        assertThat(status(token(user), ShopServices.NOTIFICATION, "DELETE" + path))
                .isEqualTo(204);
        assertThat(send(token(user), ShopServices.NOTIFICATION, "GET" + path, "")
                        .body())
                .doesNotContain("EMAIL");
    }

    @Test
    @DisabledIfSystemProperty(
            named = "system.cluster",
            matches = "apache-kafka",
            disabledReason = "needs the bundled brokers")
    void aServiceSeesItsOwnTopicsAndCannotForgeEvents() throws Exception {
        Map<String, Object> client = platform.kafka();
        client.putAll(AccessSettings.clientProperties(Map.of(
                "username", ShopServices.PAYMENT, "password", secrets.password("kafka." + ShopServices.PAYMENT))));
        try (var admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            assertThat(admin.listTopics().names().get())
                    .filteredOn(topic -> !topic.startsWith("dead_letter_"))
                    .containsExactlyInAnyOrder(
                            "payment_commands", "payment_commands-dlt", "payment_events", "saga_replies");
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("saga_replies", "forged"))
                            .get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void theDatabasesAndTheCacheNeedTheirPasswords() throws Exception {
        String orders = platform.databaseUrl("orders");
        for (String role : List.of("postgres", "orders", "relay")) {
            assertThatThrownBy(() -> DriverManager.getConnection(orders, role, role))
                    .hasMessageContaining("password authentication failed");
        }
        assertThatThrownBy(() -> DriverManager.getConnection(orders, "payments", secrets.password("postgres.payments")))
                .hasMessageContaining("permission denied");
        try (var redis = new Socket("127.0.0.1", directory.ports().of(Ports.REDIS))) {
            redis.getOutputStream().write("KEYS *\r\n".getBytes(UTF_8));
            assertThat(redis.getInputStream().readNBytes(7)).asString(UTF_8).isEqualTo("-NOAUTH");
        }
    }

    @Test
    void secretsAreInTheirFilesOnly() throws Exception {
        String[] passwords = PropertiesFile.read(secrets.folder().resolve("passwords.properties"))
                .values()
                .toArray(String[]::new);
        for (String process : directory.processes()) {
            assertThat(platform.log(process)).as(process).doesNotContain(passwords);
            assertThat(directory.handle(process).orElseThrow().info().toString())
                    .doesNotContain(passwords);
        }
        try (var files = Files.walk(secrets.folder())) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("%s", file)
                        .endsWith("------");
            }
        }
    }
}
