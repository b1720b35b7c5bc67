package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks that applications are isolated from each other, whether or not they share a JVM.
@ExtendWith(PlatformLifecycle.class)
class SeparationIT {
    private static final List<String> SERVICES = List.of(
            ShopServices.ORDER,
            ShopServices.SAGA,
            ShopServices.INVENTORY,
            ShopServices.PAYMENT,
            ShopServices.NOTIFICATION,
            ShopServices.DEAD_LETTER_WORKER,
            Ports.RELAY,
            ShopServices.INSIGHTS);
    private static final Pattern CLIENT = Pattern.compile("client_id=\"[^\"]+\"");

    private final Platform platform = Platform.running();

    @Test
    void metrics() throws IOException, InterruptedException {
        platform.ask(ShopServices.INVENTORY, "GET", "/stock");

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(having("uri=\"/stock\"", pages("prometheus")))
                        .containsExactly(ShopServices.INVENTORY));
        var pages = pages("prometheus");
        assertThat(having("highwater_relay_", pages)).containsExactly(Ports.RELAY);
        assertThat(having("hikaricp_", pages)).containsExactlyElementsOf(SERVICES.subList(0, 6));
        // Client ids must be unique, because the names of Kafka's MBeans are built from them.
        assertThat(pages.values().stream()
                        .flatMap(page -> CLIENT.matcher(page)
                                .results()
                                .map(MatchResult::group)
                                .distinct()))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @Test
    void health() throws IOException, InterruptedException {
        var pages = pages("health");

        assertThat(having("\"relay\":", pages)).containsExactly(Ports.RELAY);
        assertThat(having("\"insights\":", pages)).containsExactly(ShopServices.INSIGHTS);
        assertThat(having("\"db\":", pages)).containsExactlyElementsOf(SERVICES.subList(0, 6));
    }

    @Test
    void tables() throws SQLException {
        var tables = new ArrayList<String>();
        for (String database : List.of("orders", "inventory", "payments", "sagas", "notifications")) {
            var own = platform.rows(
                    database,
                    "SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename !~"
                            + " 'outbox|inbox|flyway|schema|heartbeat|saga_step|ledger_repair'");
            assertThat(own).as(database).isNotEmpty();
            tables.addAll(own);
        }

        assertThat(tables).doesNotHaveDuplicates();
    }

    @Test
    void logs() {
        assertThat(SERVICES)
                .allSatisfy(service -> assertThat(platform.log(service).lines())
                        .filteredOn(line -> line.contains(" Started "))
                        .isNotEmpty()
                        .allMatch(line -> line.contains("\t" + service + " [")));
        assertThat(SERVICES)
                .filteredOn(service -> platform.log(service).contains("orders: streaming"))
                .containsExactly(Ports.RELAY);
    }

    private Map<String, String> pages(String endpoint) throws IOException, InterruptedException {
        var pages = new HashMap<String, String>();
        for (String service : SERVICES) {
            pages.put(
                    service,
                    platform.ask(service, "GET", "/actuator/" + endpoint).body());
        }
        return pages;
    }

    private static Stream<String> having(String text, Map<String, String> pages) {
        return SERVICES.stream().filter(service -> pages.get(service).contains(text));
    }
}
