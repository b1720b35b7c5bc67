package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests two instances of each service, from an empty database. The first instances share a JVM to start faster.
@Tag("full")
class InstancesIT {
    private static final int PORT_OFFSET = 5_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final Platform platform = Platform.stopped(Platform.emptyFolder("instances"), PORT_OFFSET, Map.of());

    @Test
    void theyShareTheWorkAndKeepEveryPromise() throws Exception {
        try (platform) {
            String twoOfEach = Instance.scalableServices().stream()
                    .map(service -> service + "=2")
                    .collect(Collectors.joining(","));
            platform.up("--light", "--brokers=1", "--no-class-archives", "--scale", twoOfEach);
            assertMigratedOnce();
            awaitMembers(2);
            awaitOnMap("up · 2 of 2");
            pauseAndResumeBothRelays();

            try (var _ = new SteadyOrders(platform, 1)) {
                run("scale", ShopServices.PAYMENT, "3");
                awaitMembers(3);
                await().atMost(TIMEOUT)
                        .until(() -> platform.log("payment-service-3").contains("captured"));
                assertThat(run("scale", ShopServices.PAYMENT, "2")).contains("payment-service-3 has stopped");
            }
            assertThat(run("logs", ShopServices.PAYMENT)).contains(" payment ", " payment2 ", " payment3 ");

            System.out.println(run("chaos", "--seconds", "30", "--seed", "1"));

            new Insights(platform).assertAgreeWithTheOrderDatabase();
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() ->
                            assertThat(run("status")).contains("outbox-relay-2").doesNotContain("payment-service-3"));
        }
    }

    private void assertMigratedOnce() throws SQLException {
        for (String database : List.of("orders", "sagas", "inventory", "payments", "notifications")) {
            assertThat(platform.rows(database, "SELECT script FROM flyway_schema_history"))
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
        }
        assertThat(platform.log("platform"))
                .as("no instance failed at its start")
                .doesNotContain("ended with exit code");
    }

    private void awaitMembers(int count) {
        try (var admin = Admin.create(platform.kafka())) {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        var group = admin.describeConsumerGroups(List.of(ShopServices.PAYMENT))
                                .all()
                                .get()
                                .get(ShopServices.PAYMENT);
                        assertThat(group.type()).isEqualTo(GroupType.CONSUMER);
                        assertThat(group.members())
                                .hasSize(count)
                                .noneMatch(member ->
                                        member.assignment().topicPartitions().isEmpty());
                    });
        }
    }

    /// The console's map shows "paused" only if no relay is reading the source or is on standby for it.
    private void pauseAndResumeBothRelays() throws IOException, InterruptedException {
        platform.ask(Ports.CONSOLE, "POST", "/relay/sources/orders/pause?reason=test");
        awaitOnMap(">paused<");
        platform.ask(Ports.CONSOLE, "POST", "/relay/sources/orders/resume?reason=test");
        platform.awaitHealth();
    }

    private void awaitOnMap(String text) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(platform.ask(Ports.CONSOLE, "GET", "/").body())
                                .contains(text));
    }

    private String run(String... arguments) {
        Platform.Result result = platform.runner(TIMEOUT, arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
