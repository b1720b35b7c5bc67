package io.highwater.system;

import static io.highwater.contracts.Topics.PAYMENT_COMMANDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.supervision.Signals;
import io.highwater.runner.topology.Ports;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Breaks each link in an order's flow, one at a time. Health checks, alert rules and the console must report exactly
/// that link, and the order must ship once the link is restored.
@EnabledIf(value = "io.highwater.system.Installed#hasPromtool", disabledReason = "needs the package prometheus")
@EnabledIfSystemProperty(named = "system.cluster", matches = "bundled", disabledReason = "needs the bundled brokers")
@DisabledIfEnvironmentVariable(
        named = "HIGHWATER_BOOTSTRAP_SERVERS",
        matches = ".+",
        disabledReason = "needs the bundled brokers")
@ExtendWith(PlatformLifecycle.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class BrokenLinksIT {
    private static final String CUSTOMER = "links";

    /// The secured platform, because an ACL can block exactly one topic or consumer.
    private final Platform platform = Platform.secured();

    private final Shop shop = Shop.of(platform);

    @AutoClose
    private final Witnesses witnesses = new Witnesses(platform);

    @AutoClose
    private final Admin admin = Admin.create(platform.kafka());

    private Map<String, Optional<String>> metricsBefore = Map.of();

    /// The expected reports for a broken link.
    ///
    /// @param health a pattern for each line of [Witnesses#health]
    /// @param link the alert's `link` label
    /// @param console a pattern for the one line of [Witnesses#console]
    private record Named(String health, String link, String alert, String console) {}

    @BeforeAll
    void theCustomerHasCredit() throws InterruptedException {
        shop.client().setCredit(CUSTOMER, 1_000_000);
    }

    /// Resets the SMS provider, which is reported as failing after [ChaosIT] until a message succeeds.
    @BeforeAll
    void anSmsSucceeds() throws InterruptedException {
        String customer = CUSTOMER + "-with-phone";
        shop.client().choose(customer, Map.of("SMS", Map.of("enabled", true, "address", "+12025550142")));
        shop.place(customer, "unicorn", 1);
    }

    @BeforeEach
    void nothingIsBlamed() {
        patiently().untilAsserted(() -> {
            assertThat(witnesses.health()).isEmpty();
            assertThat(witnesses.console("/attention")).isEmpty();
            metricsBefore = witnesses.metrics();
            assertThat(metricsBefore.values()).allMatch(Optional::isPresent);
        });
    }

    @Test
    void aService() throws Exception {
        anOrderWaitsFor(
                frozen(ShopServices.PAYMENT),
                new Named("payment-service does not answer", "service", "ServiceDown", "service payment-service"));
    }

    @Test
    void aDatabase() throws Exception {
        anOrderWaitsFor(
                closed("payments"),
                new Named(
                        "payment-service (db DOWN|listeners WAITING .*jdbc:).*|outbox-relay relay DOWN .*payments.*",
                        "database",
                        "DatabaseUnavailable",
                        "database payments"));
    }

    @Test
    void aSourceOfTheRelay() throws Exception {
        witnesses.send(Ports.RELAY, "POST", "/actuator/relay/payments", "{\"action\": \"pause\"}");

        anOrderWaitsFor(
                () -> witnesses.send(Ports.RELAY, "POST", "/actuator/relay/payments", "{\"action\": \"resume\"}"),
                new Named(
                        "outbox-relay relay WAITING .*\"payments\":\"HALT[^\"]* paused.*",
                        "relay",
                        "RelaySourcePaused",
                        "source payments"));
    }

    @Test
    void aTopic() throws Exception {
        awaitCommitted(ShopServices.PAYMENT, PAYMENT_COMMANDS);
        var creation = denied("*", AclOperation.CREATE, ResourceType.TOPIC, PAYMENT_COMMANDS);
        admin.deleteTopics(List.of(PAYMENT_COMMANDS)).all().get();

        var named = new Named(".*payment_commands.*", "topic", "RelayWaitsForTopic", "topic payment_commands");
        try (creation) {
            // The relay counts its quarantine only every few seconds, and that report must name the topic too.
            shop.place(CUSTOMER, "book", 1);
            patiently().until(() -> witnesses.health().stream().anyMatch(line -> line.contains(" quarantine ")));
            anOrderWaitsFor(creation, named);
        }
    }

    @Test
    void theMajorityOfTheBrokers() throws Exception {
        anOrderWaitsFor(
                frozen("broker-2", "broker-3"),
                new Named(".*(broker|cluster).*", "broker", "NoController", "brokers .*"));
    }

    @Test
    void aConsumer() throws Exception {
        var named = new Named(
                "payment-service listeners DOWN .*", "consumer", "ConsumerStopped", "consumer payment-service");
        try (var group = denied(ShopServices.PAYMENT, AclOperation.READ, ResourceType.GROUP, ShopServices.PAYMENT)) {
            // A consumer keeps reading until the broker denies one of its requests, so this order may get through.
            shop.place(CUSTOMER, "book", 1);
            assertNamed(named);
            anOrderWaitsFor(group, named);
        }
    }

    @Test
    void aProvider() throws Exception {
        var orders = new ArrayList<String>();
        witnesses.send(ShopServices.NOTIFICATION, "PUT", "/providers/PUSH/faults", "{\"failRate\": 1}");
        try {
            // The circuit opens when 12 of the last 20 calls have failed. A user's later messages wait for the first.
            for (int user = 0; user < 14; user++) {
                orders.add(shop.place(CUSTOMER + user, "unicorn", 1));
            }
            assertNamed(new Named(
                    "notification-\\S+ providers CIRCUIT_OPEN .*\"PUSH\":\\{[^}]*\"failing\":true.*",
                    "provider",
                    "ProviderCut",
                    "provider PUSH"));
        } finally {
            witnesses.send(ShopServices.NOTIFICATION, "DELETE", "/providers/PUSH/faults", "");
        }

        orders.add(shop.place(CUSTOMER, "unicorn", 1));
        for (String order : orders) {
            patiently()
                    .untilAsserted(() -> assertThat(shop.client().deliveries(order))
                            .hasSize(4)
                            .allMatch(delivery ->
                                    delivery.path("status").asString().equals("SENT")));
        }
    }

    /// @param repair restores the link when it is closed
    private void anOrderWaitsFor(AutoCloseable repair, Named named) throws Exception {
        String order;
        try (repair) {
            order = shop.place(CUSTOMER, "book", 1);
            assertNamed(named);
            assertThat(shop.client().order(order).path("status").asString()).isEqualTo("PENDING");
        }
        assertThat(shop.awaitStatus(order, "SHIPPED|REJECTED").path("status").asString())
                .isEqualTo("SHIPPED");
    }

    private void assertNamed(Named named) {
        patiently().untilAsserted(() -> {
            assertThat(witnesses.health()).isNotEmpty().allMatch(finding -> finding.matches(named.health));
            for (String page : List.of("/", "/attention")) {
                assertThat(witnesses.console(page))
                        .as(page)
                        .singleElement()
                        .asString()
                        .matches(named.console);
            }
            AlertRules.assertLinkAlerts(metricsBefore, witnesses.metrics(), named.link, named.alert);
        });
    }

    /// Waits for the group's offset commits. A commit in flight while its topic is deleted is retried for the new
    /// topic, which is a different fault and needs an operator: see docs/operations/consumers.md.
    private void awaitCommitted(String group, String topic) throws Exception {
        var partitions = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
                .collect(Collectors.toMap(
                        info -> new TopicPartition(topic, info.partition()), _ -> OffsetSpec.latest()));
        patiently().untilAsserted(() -> {
            var committed = admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get();
            assertThat(admin.listOffsets(partitions).all().get())
                    .allSatisfy((partition, end) -> assertThat(committed
                                    .getOrDefault(partition, new OffsetAndMetadata(0))
                                    .offset())
                            .isEqualTo(end.offset()));
        });
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    private AutoCloseable frozen(String... processes) {
        var handles = Stream.of(processes)
                .map(process -> platform.directory().handle(process).orElseThrow())
                .toList();
        handles.forEach(handle -> Signals.send("STOP", handle));
        return () -> handles.forEach(handle -> Signals.send("CONT", handle));
    }

    private AutoCloseable closed(String database) throws SQLException {
        execute("ALTER DATABASE %s ALLOW_CONNECTIONS false".formatted(database));
        execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '%s'".formatted(database));
        return () -> execute("ALTER DATABASE %s ALLOW_CONNECTIONS true".formatted(database));
    }

    private void execute(String sql) throws SQLException {
        try (var connection = platform.database("postgres");
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private AutoCloseable denied(String user, AclOperation operation, ResourceType type, String name) throws Exception {
        var acl = new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.DENY));
        admin.createAcls(List.of(acl)).all().get();
        return () -> admin.deleteAcls(List.of(acl.toFilter())).all().get();
    }
}
