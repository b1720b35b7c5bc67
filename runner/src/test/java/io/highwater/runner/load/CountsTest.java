package io.highwater.runner.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.shop.ShopServices;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class CountsTest {
    @Test
    void whatTheProcessesCountedIsSharedAmongTheOrders() {
        var before =
                Map.of("order-service", service("1.0E7", "10.0"), "broker-1", broker(5, 0), "broker-2", broker(900, 0));
        var after = Map.of(
                "order-service",
                service("1.0000105E7", "40.0"),
                "broker-1",
                broker(105, 20),
                "broker-2",
                broker(50, 0));

        assertThat(report(before, after).lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "round trips to PostgreSQL for an order 10.5 order-service 10.5",
                        "database transactions for an order 3.0 order-service 3.0",
                        "requests to the brokers for an order 17.0 Fetch 15.0, Produce 2.0");
    }

    @Test
    void theRelaysQueriesAreSummedOverItsSources() {
        var relay = share(Optional.of(Counters.parse("""
            highwater_relay_catalog_checks_total{source="orders"} 30.0
            highwater_relay_catalog_checks_total{source="sagas"} 50.0
            """)));

        assertThat(report(Map.of(), Map.of("outbox-relay", relay)))
                .isEqualToIgnoringWhitespace("the relay's catalog queries for an order 8.0 outbox-relay 8.0");
    }

    @Test
    void aProcessThatDidNotAnswerIsNamed() {
        assertThat(report(Map.of("order-service", share(Optional.empty())), Map.of("order-service", service("7", "1"))))
                .startsWith("Not counted")
                .contains("order-service");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void linuxTellsTheContextSwitches() {
        assertThat(ContextSwitches.of(ProcessHandle.current()).since(ContextSwitches.UNKNOWN))
                .isPositive();
    }

    private static ResourceUsage.Share service(String roundTrips, String transactions) {
        return share(Optional.of(Counters.parse("""
            # TYPE highwater_jdbc_round_trips_total counter
            highwater_jdbc_round_trips_total %s
            highwater_jdbc_transactions_total{application="a"} %s
            """.formatted(roundTrips, transactions))));
    }

    private static ResourceUsage.Share broker(int fetches, int produces) {
        return share(Optional.of(Counters.parse("""
            highwater_requests_total{api="Fetch"} %s
            highwater_requests_total{api="Produce"} %s
            highwater_request_seconds_total{api="Fetch"} 99
            """.formatted(fetches, produces))));
    }

    private static ResourceUsage.Share share(Optional<Counters> counters) {
        return new ResourceUsage.Share(Duration.ZERO, 0, ContextSwitches.UNKNOWN, counters);
    }

    private static String report(Map<String, ResourceUsage.Share> before, Map<String, ResourceUsage.Share> after) {
        var printed = new ByteArrayOutputStream();
        new Counts(new ResourceUsage(before), new ResourceUsage(after), 10, ShopServices.ORDERS)
                .print(new PrintStream(printed, true, UTF_8));
        return printed.toString(UTF_8);
    }
}
