package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Searches the whole platform for a customer's addresses, before and after an erasure.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class PersonalDataIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String NUMBER = "15557340981";
    private static final String MAILBOX = "private@erased.example";
    private static final String DEVICE = "token-of-a-private-device";

    private static final String ALL_OF_REDIS = "local all = {} for _, key in ipairs(redis.call('KEYS', '*')) do"
            + " all[key] = redis.call('HGETALL', key) end return cjson.encode(all)";

    private final Platform platform = Platform.running();
    private final Shop shop = Shop.of(platform);
    private final String user = "erased-" + UUID.randomUUID();
    private final String preferences = "/users/" + user + "/preferences";

    @Test
    void anErasureAmidDeliveriesLeavesNoAddressAnywhere() throws Exception {
        shop.client()
                .choose(user, Map.of("SMS", contact("+" + NUMBER), "EMAIL", contact(MAILBOX), "PUSH", contact(DEVICE)));
        shop.client().failSmsAtFirst("+" + NUMBER, 2);
        var orders = new ArrayList<>(List.of(shop.place(user, "book", 1)));
        await().atMost(TIMEOUT)
                .until(() -> platform.log(ShopServices.DEAD_LETTER_WORKER).contains(user));
        // A GET refreshes the cached copy.
        await().atMost(TIMEOUT).until(() -> status("GET") == 200 && redis().contains(MAILBOX));
        assertThat(placesWith(NUMBER, MAILBOX, DEVICE))
                .containsExactlyInAnyOrder(
                        "notifications.contact", "notifications.delivery", "notifications.stand_in_fault", "Redis");

        orders.add(shop.place(user, "book", 1));
        orders.add(shop.place(user, "book", 1));
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> !shop.client().deliveries(orders.get(1)).isEmpty());
        assertThat(status("DELETE")).isEqualTo(204);

        orders.add(shop.place(user, "book", 1));
        orders.forEach(order -> shop.awaitStatus(order, "SHIPPED"));
        await().atMost(TIMEOUT)
                .until(() ->
                        platform.log(ShopServices.NOTIFICATION).contains(user + " has no channel for OrderShipped"));
        // The domain is also in the masked address.
        assertThat(placesWith(NUMBER, "@erased.example", DEVICE)).isEmpty();
        assertThat(placesWith(orders.toArray(String[]::new)))
                .contains("orders.orders", "payments.payment", "topic notifications_dlq", "notification-service.log")
                .doesNotContain("notifications.delivery", "notifications.stand_in_message");
        assertThat(status("DELETE")).isEqualTo(204);
        assertThat(placesWith(user)).noneMatch(place -> place.startsWith("notifications.outbox_event"));
    }

    private static Map<String, Object> contact(String address) {
        return Map.of("enabled", true, "address", address);
    }

    private int status(String method) throws IOException, InterruptedException {
        return platform.ask(ShopServices.NOTIFICATION, method, preferences).statusCode();
    }

    private Set<String> placesWith(String... texts) throws IOException, SQLException {
        var places = new TreeSet<String>();
        BiConsumer<String, String> search = (place, content) -> {
            if (Stream.of(texts).anyMatch(content::contains)) {
                places.add(place);
            }
        };
        search.accept("Redis", redis());
        for (String database : platform.rows("postgres", "SELECT datname FROM pg_database WHERE NOT datistemplate")) {
            for (String table : platform.rows(database, "SELECT relid::regclass FROM pg_stat_user_tables")) {
                platform.rows(database, "SELECT t::text FROM " + table + " t")
                        .forEach(row -> search.accept(database + "." + table, row));
            }
        }
        for (var message : TopicRecords.in(platform.kafka())) {
            Stream.concat(
                            Stream.of(message.key(), message.value()),
                            Stream.of(message.headers().toArray()).map(Header::value))
                    .filter(Objects::nonNull)
                    .forEach(bytes -> search.accept("topic " + message.topic(), new String(bytes, UTF_8)));
        }
        try (var logs = Files.list(platform.directory().folder("logs"))) {
            for (Path log : logs.filter(Files::isRegularFile).toList()) {
                search.accept(log.getFileName().toString(), new String(Files.readAllBytes(log), UTF_8));
            }
        }
        return places;
    }

    private String redis() throws IOException {
        var secrets = platform.directory().secrets();
        var login = "AUTH \"" + secrets.password("redis") + "\"";
        try (var redis = new Socket(
                InetAddress.getLoopbackAddress(), platform.directory().ports().of(Ports.REDIS))) {
            redis.getOutputStream()
                    .write("%s\r\nEVAL \"%s\" 0\r\nQUIT\r\n"
                            .formatted(login, ALL_OF_REDIS)
                            .getBytes(UTF_8));
            var answers = new String(redis.getInputStream().readAllBytes(), UTF_8);
            assertThat(answers.lines()).as("errors of Redis").noneMatch(line -> line.startsWith("-"));
            return answers;
        }
    }
}
