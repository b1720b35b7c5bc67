package io.highwater.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.notification.channel.AddressMasker;
import io.highwater.notification.channel.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A user with addresses and an order that no other test has.
final class Customer {
    static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));

    private static final AtomicLong NUMBERS = new AtomicLong(15_556_000_000L);

    final String id = "user-" + UUID.randomUUID();
    final String number = "+" + NUMBERS.incrementAndGet();
    final String newNumber = "+" + NUMBERS.incrementAndGet();
    final String mailbox = UUID.randomUUID() + "@example.org";
    final UUID order = UUID.randomUUID();
    final String preferences = "/users/" + id + "/preferences";

    private final Processes processes = Processes.RUNNING;

    /// Returns the JSON field `channels` with these phone numbers or e-mail addresses.
    static String channels(String... addresses) {
        return Stream.of(addresses)
                .map(address ->
                        "\"%s\": {\"enabled\": true, \"address\": \"%s\"}".formatted(channelOf(address), address))
                .collect(Collectors.joining(", ", "\"channels\": {", "}"));
    }

    private static Channel channelOf(String address) {
        return address.contains("@") ? Channel.EMAIL : Channel.SMS;
    }

    static String quietNow() {
        var now = LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
        return "\"quietHours\": {\"from\": \"%s\", \"until\": \"%s\", \"timeZone\": \"UTC\"}"
                .formatted(now.minusHours(1), now.plusHours(3));
    }

    void chooses(String... fields) {
        var response = processes.put(preferences, "{" + String.join(", ", fields) + "}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    void fault(String address, String fields) {
        var response = processes.put(
                "/providers/%s/faults".formatted(channelOf(address)),
                "{\"recipient\": \"%s\", %s}".formatted(address, fields));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    OrderConfirmed orders() {
        var event = new OrderConfirmed(order, id, 100, Instant.now());
        processes.hear(event);
        return event;
    }

    /// @param statement SQL in which `:user` is bound to the user id
    JdbcClient.StatementSpec sql(String statement) {
        return processes.jdbc().sql(statement).param("user", id);
    }

    /// Returns the channel, status and last cause of each delivery, from the REST API.
    List<String> deliveries() {
        return processes.deliveries(order).stream()
                .map(delivery -> {
                    var causes = delivery.findValuesAsString("cause");
                    return String.join(
                                    " ",
                                    delivery.get("channel").asString(),
                                    delivery.get("status").asString(),
                                    causes.isEmpty() ? "" : causes.getLast())
                            .strip();
                })
                .toList();
    }

    void awaitDeliveries(String... expected) {
        SOON.untilAsserted(() -> assertThat(deliveries()).containsExactlyInAnyOrder(expected));
    }

    void awaitQuiet() {
        SOON.until(() -> sql("SELECT bool_and(due_at > now() + interval '2 hours') FROM delivery WHERE user_id = :user")
                .query(Boolean.class)
                .single());
    }

    /// Returns a column of the fake provider's messages, repeated for each copy.
    List<String> received(String column) {
        return sql("SELECT m." + column
                        + " FROM stand_in_message m JOIN delivery d ON d.id = m.delivery_id, generate_series(1, copies) WHERE user_id = :user")
                .query(String.class)
                .list();
    }

    void assertReceivedAt(String... addresses) {
        assertThat(received("address"))
                .containsExactlyInAnyOrderElementsOf(Stream.of(addresses)
                        .map(address -> AddressMasker.address(channelOf(address), address))
                        .toList());
    }
}
