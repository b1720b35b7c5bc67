package io.highwater.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.orders.OrderConfirmed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Tests listing and redriving dead letters over REST.
@Tag("full")
class RedriveIT {
    private static final AtomicLong NUMBERS = new AtomicLong(15_554_000_000L);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Processes processes = Processes.RUNNING;
    private final String user = "user-" + UUID.randomUUID();
    private final String number = "+" + NUMBERS.incrementAndGet();

    @BeforeEach
    void preferSms() {
        processes.put(
                "/users/" + user + "/preferences",
                "{\"channels\": {\"SMS\": {\"enabled\": true, \"address\": \"%s\"}}}".formatted(number));
    }

    /// The relay can read a commit from the WAL before other sessions see it.
    @Test
    void aDeadLetterThatIsFasterThanItsCommitIsTakenUp() {
        processes.put("/providers/SMS/faults", "{\"recipient\": \"%s\", \"failNext\": 1}".formatted(number));
        var order = confirm();
        await().atMost(TIMEOUT).until(() -> status(order).equals("DEAD_LETTERED"));
        setStatus(order, "UNDELIVERABLE");

        processes.inTransaction(() -> {
            setStatus(order, "DEAD_LETTERED");
            var relay = Thread.ofVirtual().start(processes::relay);
            await().atMost(TIMEOUT).until(() -> !relay.isAlive() || somebodyWaitsForALock());
        });

        await().atMost(TIMEOUT).until(() -> status(order).equals("SENT"));
    }

    private void setStatus(UUID order, String status) {
        processes
                .jdbc()
                .sql("UPDATE delivery SET status = :status WHERE order_id = :order")
                .param("status", status)
                .param("order", order)
                .update();
    }

    private boolean somebodyWaitsForALock() {
        return processes
                .jdbc()
                .sql("SELECT EXISTS (SELECT 1 FROM pg_locks WHERE NOT granted)")
                .query(Boolean.class)
                .single();
    }

    @Test
    void aDryRunTellsAndChangesNothing() {
        var parked = park(2);

        var answer = redrive("{\"selection\": {\"userId\": \"%s\"}, \"dryRun\": true}".formatted(user), 200);

        assertThat(answer.get("selected").asInt()).isEqualTo(2);
        assertThat(answer.get("redriveId").isNull()).isTrue();
        assertThat(parked).allSatisfy(order -> assertThat(status(order)).isEqualTo("PARKED"));
        assertThat(redrives()).noneMatch(redrive -> redrive.toString().contains(user));
    }

    @Test
    void whatIsRedrivenIsDeliveredInOrderAtTheRateAskedForAndKeptInTheBook() {
        var parked = park(3);
        heal();

        var answer = redrive("""
            {"selection": {"userId": "%s", "cause": "unavailable"}, "ratePerSecond": 1, "operator": "olga",
             "reason": "the provider is back"}\
            """.formatted(user), 200);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(parked)
                        .allSatisfy(order -> assertThat(status(order)).isEqualTo("SENT")));
        var sentAt = parked.stream()
                .map(order -> Instant.parse(delivery(order).get("sentAt").asString()))
                .toList();
        assertThat(sentAt).isSorted();
        assertThat(Duration.between(sentAt.getFirst(), sentAt.getLast())).isGreaterThan(Duration.ofMillis(500));
        assertThat(redrives())
                .filteredOn(redrive -> redrive.get("redriveId").equals(answer.get("redriveId")))
                .singleElement()
                .satisfies(redrive -> {
                    assertThat(redrive.get("operator").asString()).isEqualTo("olga");
                    assertThat(redrive.get("reason").asString()).isEqualTo("the provider is back");
                    assertThat(redrive.get("selection").toString()).contains(user, "unavailable");
                    assertThat(redrive.get("deliveries").toString()).isEqualTo("{\"SENT\":3}");
                });
    }

    @Test
    void theBookTellsWhatBecameOfDeliveriesThatWereDeletedSince() {
        var order = park(1).getFirst();
        heal();
        var id = redrive("{\"selection\": {\"userId\": \"%s\"}, \"reason\": \"healed\"}".formatted(user), 200)
                .get("redriveId");
        await().atMost(TIMEOUT).until(() -> status(order).equals("SENT"));
        redrives();

        processes
                .jdbc()
                .sql("DELETE FROM delivery WHERE order_id = :order")
                .param("order", order)
                .update();

        assertThat(redrives())
                .filteredOn(redrive -> redrive.get("redriveId").equals(id))
                .singleElement()
                .satisfies(redrive ->
                        assertThat(redrive.get("deliveries").toString()).isEqualTo("{\"SENT\":1}"));
    }

    @Test
    void whatFailsAgainAndAgainIsNotRedrivenForEver() {
        var order = park(1).getFirst();
        var request = "{\"selection\": {\"deliveryIds\": [\"%s\"]}, \"reason\": \"hope\", \"ratePerSecond\": 100}"
                .formatted(delivery(order).get("deliveryId").asString());
        for (var round = 2; round <= 4; round++) {
            redrive(request, 200);
            var attempts = 6 * round;
            await().atMost(TIMEOUT)
                    .until(() -> status(order).equals("PARKED")
                            && delivery(order).get("attempts").size() == attempts);
        }

        var refused = redrive(request, 409);

        assertThat(refused.toString()).contains("selection.deliveryIds[0]", "3 times", "max-redrives");
        assertThat(delivery(order).get("redrives").asInt()).isEqualTo(3);
    }

    @Test
    void whatIsNoDeadLetterIsNamedAndNothingIsRedriven() {
        var parked = park(1).getFirst();
        heal();
        var sent = confirm();
        await().atMost(TIMEOUT).until(() -> status(sent).equals("SENT"));

        var refused = redrive(
                "{\"selection\": {\"deliveryIds\": [\"%s\", \"%s\"]}, \"reason\": \"try\"}"
                        .formatted(
                                delivery(parked).get("deliveryId").asString(),
                                delivery(sent).get("deliveryId").asString()),
                409);

        assertThat(refused.toString()).contains("selection.deliveryIds[1]", "is SENT", "GET /dlq");
        assertThat(status(parked)).isEqualTo("PARKED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {}                                                                       | 422 | selection
        {"selection": {}}                                                        | 422 | reason
        {"selection": {}, "reason": " "}                                         | 422 | reason
        {"selection": {}, "reason": "x", "ratePerSecond": 0}                     | 422 | ratePerSecond
        {"selection": {}, "reason": "x", "limit": 10001}                         | 422 | limit
        {"selection": {"status": "SENT"}, "reason": "x"}                         | 400 | status
        {"selection": {"channel": "PIGEON"}, "reason": "x"}                      | 400 | selection.channel
        {"selection": {"deliveryIds": []}, "reason": "x"}                        | 422 | selection.deliveryIds
        {"selection": {"deliveryIds": ["x"]}, "reason": "x"}                     | 400 | selection.deliveryIds[0]
        {"selection": {"userId": "nobody-at-all"}, "reason": "x"}                | 409 | selection
        {"selection": {"deliveryIds": ["00000000-0000-0000-0000-000000000001"]}, "reason": "x"} | 404 | selection.deliveryIds[0]
        """)
    void aSenselessRedriveIsToldWhichFieldAndWhy(String body, int status, String field) {
        assertThat(redrive(body, status).toString()).contains("\"field\":\"" + field + "\"");
    }

    @Test
    void aWildcardSelectsNoOtherTypes() {
        park(1);

        redrive("{\"selection\": {\"userId\": \"%s\", \"type\": \"Order%%\"}, \"reason\": \"x\"}".formatted(user), 409);
        redrive(
                "{\"selection\": {\"userId\": \"%s\", \"type\": \"OrderConfirmed\"}, \"reason\": \"x\"}"
                        .formatted(user),
                200);
    }

    @Test
    void whatEndedLongAgoIsDeletedWithItsHistory() {
        var old = park(1).getFirst();
        var young = park(1).getFirst();
        processes
                .jdbc()
                .sql("UPDATE delivery SET created_at = created_at - interval '400 days' WHERE order_id = :order")
                .param("order", old)
                .update();

        var deleted = processes.deliveries().deleteEndedBefore(Instant.now().minus(Duration.ofDays(365)), 10);

        assertThat(deleted).isEqualTo(1);
        assertThat(processes.deliveries(old)).isEmpty();
        assertThat(processes.deliveries(young)).hasSize(1);
    }

    @Test
    void theStandInForgetsWhatWasSentLongAgo() {
        var old = confirm();
        var young = confirm();
        await().atMost(TIMEOUT).until(() -> keptByStandIn(old) && keptByStandIn(young));
        processes
                .jdbc()
                .sql("UPDATE stand_in_message SET sent_at = sent_at - interval '400 days' WHERE delivery_id = :id")
                .param("id", idOf(old))
                .update();

        processes.sentMessages().deleteBefore(Instant.now().minus(Duration.ofDays(365)), 1_000);

        assertThat(keptByStandIn(old)).isFalse();
        assertThat(keptByStandIn(young)).isTrue();
    }

    private boolean keptByStandIn(UUID order) {
        return processes
                .jdbc()
                .sql("SELECT EXISTS (SELECT 1 FROM stand_in_message WHERE delivery_id = :id)")
                .param("id", idOf(order))
                .query(Boolean.class)
                .single();
    }

    private UUID idOf(UUID order) {
        return UUID.fromString(delivery(order).get("deliveryId").asString());
    }

    private List<UUID> park(int count) {
        processes.put("/providers/SMS/faults", "{\"recipient\": \"%s\", \"failRate\": 1}".formatted(number));
        var orders = IntStream.range(0, count).mapToObj(_ -> confirm()).toList();
        await().atMost(TIMEOUT).until(() -> {
            processes.relay();
            return orders.stream().allMatch(order -> status(order).equals("PARKED"));
        });
        return orders;
    }

    private void heal() {
        processes.put("/providers/SMS/faults", "{\"recipient\": \"%s\"}".formatted(number));
    }

    private UUID confirm() {
        var order = UUID.randomUUID();
        processes.hear(new OrderConfirmed(order, user, 100, Instant.now()));
        return order;
    }

    private JsonNode delivery(UUID order) {
        return processes.deliveries(order).getFirst();
    }

    private String status(UUID order) {
        return delivery(order).get("status").asString();
    }

    private JsonNode redrive(String body, int status) {
        var response = processes.post("/dlq/redrive", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return processes.parse(response.body());
    }

    private List<JsonNode> redrives() {
        return processes.get("/dlq/redrives").valueStream().toList();
    }
}
