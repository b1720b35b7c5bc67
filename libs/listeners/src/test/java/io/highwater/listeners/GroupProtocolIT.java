package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.testing.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.annotation.KafkaListener;

/// Tests instances of one listener against brokers with and without the consumer protocol.
@Tag("full")
class GroupProtocolIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String GROUP = "desk";

    private final DataSource database = new DriverManagerDataSource(
            TestDatabase.jdbcUrl("inventory") + "?currentSchema=protocols", "inventory", "inventory");
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "listeners",
            "PLAINTEXT://localhost:0",
            "highwater.http.port",
            "-1",
            "group.consumer.session.timeout.ms",
            "6000",
            "group.consumer.min.session.timeout.ms",
            "6000",
            "group.consumer.heartbeat.interval.ms",
            "200",
            "group.consumer.min.heartbeat.interval.ms",
            "200"));

    @MessageType("Lent.v1")
    record Lent(String book) {}

    static final class Desk {
        @KafkaListener(topics = "loans", groupId = GROUP)
        void on(Lent lent) {}
    }

    GroupProtocolIT(@TempDir Path data) {
        settings.put("log.dirs", data.toString());
        new JdbcTemplate(database).execute("CREATE SCHEMA IF NOT EXISTS protocols");
    }

    /// The first instance uses the classic protocol, because it has a setting that is specific to it.
    @ParameterizedTest
    @CsvSource({
        "group.consumer.migration.policy, bidirectional, CONSUMER",
        "group.consumer.migration.policy, disabled, CLASSIC",
        "group.coordinator.rebalance.protocols, classic, CLASSIC"
    })
    void anInstanceSharesThePartitionsWithAClassicOne(String setting, String value, GroupType expected) {
        settings.put(setting, value);
        try (var broker = Broker.start(BrokerConfig.of(settings));
                var admin = adminOf(broker)) {
            instanceOn(broker)
                    .withPropertyValues("spring.kafka.consumer.heartbeat-interval=200ms")
                    .run(_ -> {
                        awaitGroup(admin, GroupType.CLASSIC, 6);
                        instanceOn(broker).run(_ -> awaitGroup(admin, expected, 3, 3));
                    });
        }
    }

    @Test
    void aListenerGoesOnWhenItsClusterGivesTheProtocolUp() {
        try (var broker = Broker.start(BrokerConfig.of(settings));
                var admin = adminOf(broker)) {
            instanceOn(broker).run(first -> {
                awaitGroup(admin, GroupType.CONSUMER, 6);

                var off = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
                admin.updateFeatures(Map.of("group.version", off)).all().get();

                instanceOn(broker).run(_ -> awaitGroup(admin, GroupType.CLASSIC, 3, 3));
                assertThat(first.getBean(Subscriptions.class).stopped()).isEmpty();
            });
        }
    }

    private ApplicationContextRunner instanceOn(Broker broker) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        DataSourceTransactionManagerAutoConfiguration.class,
                        KafkaAutoConfiguration.class,
                        JdbcOutboxAutoConfiguration.class,
                        ListenersAutoConfiguration.class))
                .withBean(DataSource.class, () -> database)
                .withBean(Desk.class)
                .withPropertyValues(
                        "spring.kafka.bootstrap-servers=" + broker.bootstrapServers(),
                        "highwater.listener.negotiate-protocol=true");
    }

    private static Admin adminOf(Broker broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    private static void awaitGroup(Admin admin, GroupType type, Integer... partitionsOfMembers) {
        await().atMost(TIMEOUT).ignoreException(ExecutionException.class).untilAsserted(() -> {
            var group = admin.describeConsumerGroups(List.of(GROUP)).all().get().get(GROUP);
            assertThat(group.type()).isEqualTo(type);
            assertThat(group.members())
                    .extracting(member -> member.assignment().topicPartitions().size())
                    .containsExactly(partitionsOfMembers);
        });
    }
}
