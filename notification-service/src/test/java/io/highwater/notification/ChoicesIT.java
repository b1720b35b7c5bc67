package io.highwater.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.notification.channel.Channel;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// Tests the preferences other than addresses, over REST and with real deliveries.
@Tag("full")
class ChoicesIT {
    private static final AtomicLong NUMBERS = new AtomicLong(15_553_000_000L);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Processes processes = Processes.RUNNING;
    private final String user = "user-" + UUID.randomUUID();
    private final String number = "+" + NUMBERS.incrementAndGet();
    private final String contacts = """
        "channels": {"SMS": {"enabled": true, "address": "%s"},
                     "EMAIL": {"enabled": true, "address": "%s@example.org"}}\
        """.formatted(number, user);
    private final UUID order = UUID.randomUUID();

    @Test
    void quietHoursPutNewsOffUntilTheyEndOrAreGivenUp() {
        var now = LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
        choose("\"quietHours\": {\"from\": \"%s\", \"until\": \"%s\", \"timeZone\": \"UTC\"}"
                .formatted(now.minusHours(1), now.plusHours(3)));
        processes.hear(new OrderConfirmed(order, user, 100, Instant.now()));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(processes.deliveries(order))
                        .hasSize(2)
                        .allSatisfy(delivery -> {
                            assertThat(delivery.get("status").asString()).isEqualTo("PENDING");
                            assertThat(delivery.get("attempts")).isEmpty();
                            assertThat(Instant.parse(
                                            delivery.get("nextAttemptAt").asString()))
                                    .isAfter(Instant.now().plus(Duration.ofHours(2)));
                        }));

        choose("\"language\": \"en\"");
        awaitSent(order, "SMS", "EMAIL");
    }

    @Test
    void inAnOrderTheNextChannelIsTakenWhenTheFirstCannotDeliver() {
        choose("\"channelOrder\": [\"SMS\", \"EMAIL\"]");
        processes.put(
                "/providers/SMS/faults",
                "{\"recipient\": \"%s\", \"failNext\": 1, \"failure\": \"REFUSED\"}".formatted(number));
        var second = UUID.randomUUID();

        processes.hear(new OrderConfirmed(order, user, 100, Instant.now()));
        awaitSent(order, "EMAIL");
        processes.hear(new OrderConfirmed(second, user, 100, Instant.now()));

        awaitSent(second, "SMS");
        assertThat(processes.deliveries(order)).hasSize(2);
        assertThat(processes.deliveries(second)).hasSize(1);
    }

    @Test
    void whoOptedOutOfAnEventIsNotToldOfIt() {
        choose("\"optOut\": [\"OrderPlaced\"]");

        processes.hear(new OrderPlaced(order, user, List.of(), 100, Instant.now()));
        processes.hear(new OrderShipped(order, user, "T1", Instant.now()));

        awaitSent(order, "SMS", "EMAIL");
        assertThat(processes.deliveries(order))
                .allSatisfy(
                        delivery -> assertThat(delivery.get("type").asString()).startsWith("OrderShipped"));
    }

    @Test
    void whatWasChosenIsWhatIsAnswered() {
        var all = """
            "channelOrder": ["SMS", "EMAIL"], "optOut": ["OrderConfirmed", "OrderPlaced"], "language": "de",
            "quietHours": {"from": "22:00", "until": "07:30", "timeZone": "Europe/Berlin"}\
            """;

        choose(all);

        var answered =
                processes.get("/users/" + user + "/preferences").toString().replace(" ", "");
        assertThat(answered)
                .contains("\"channelOrder\":[\"SMS\",\"EMAIL\"]", "\"optOut\":[\"OrderConfirmed\",\"OrderPlaced\"]")
                .contains("{\"from\":\"22:00\",\"until\":\"07:30\",\"timeZone\":\"Europe/Berlin\"}")
                .contains("\"language\":\"de\"");
        var cache = processes.cache();
        // A read populates the cache, which may be slow for a moment.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cache.find(user)).hasValueSatisfying(copy -> {
                    assertThat(copy.choices().channelOrder()).containsExactly(Channel.SMS, Channel.EMAIL);
                    assertThat(copy.choices().optOut()).containsExactly("OrderConfirmed", "OrderPlaced");
                    assertThat(copy.choices().quietHours()).isNotNull();
                    assertThat(copy.choices().language()).isEqualTo("de");
                }));
    }

    @Test
    void whoReadWhatIsOldByNowChangesNothing() {
        var path = "/users/" + user + "/preferences";
        var defaults = processes.ask(path).headers().firstValue("ETag").orElseThrow();
        var german = "{%s, \"language\": \"de\"}".formatted(contacts);
        var changed = processes.put(path, german, "If-Match", defaults);
        assertThat(changed.statusCode()).as(changed.body()).isEqualTo(200);

        var late = processes.put(path, "{%s}".formatted(contacts), "If-Match", defaults);

        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(late.body()).contains("\"field\":\"If-Match\"", "read it again");
        var now = processes.ask(path);
        assertThat(now.body()).contains("\"de\"");
        assertThat(now.headers().firstValue("ETag")).isEqualTo(changed.headers().firstValue("ETag"));
    }

    @Test
    void theApiDescribesItself() {
        assertThat(processes
                        .get("/v3/api-docs")
                        .at("/paths/~1dlq~1redrive/post")
                        .isMissingNode())
                .isFalse();
        assertThat(processes.ask("/swagger-ui/index.html").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "channelOrder": ["PIGEON"]                                                      | channelOrder[0]     | PIGEON
        "channelOrder": ["SMS", "sms"]                                                  | channelOrder[1]     | twice
        "channelOrder": [null]                                                          | channelOrder[0]     | EMAIL
        "optOut": ["Spam"]                                                              | optOut[0]           | OrderShipped
        "language": "tlh"                                                               | language            | de
        "quietHours": {"from": "25:00", "until": "07:00", "timeZone": "UTC"}            | quietHours.from     | 22:30
        "quietHours": {"from": "22:00", "timeZone": "UTC"}                              | quietHours.until    | 22:30
        "quietHours": {"from": "22:00", "until": "07:00", "timeZone": "Mars/Olympus"}   | quietHours.timeZone | Europe/Berlin
        "quietHours": {"from": "22:00", "until": "22:00", "timeZone": "UTC"}            | quietHours.until    | another time
        """)
    void aSenselessChoiceIsNamedAndNothingIsChanged(String choice, String field, String remedy) {
        choose("\"language\": \"de\"");

        var response = processes.put("/users/" + user + "/preferences", "{%s, %s}".formatted(contacts, choice));

        assertThat(response.statusCode()).as(response.body()).isEqualTo(422);
        assertThat(response.body()).contains("\"field\":\"" + field + "\"", remedy);
        assertThat(processes
                        .get("/users/" + user + "/preferences")
                        .get("language")
                        .asString())
                .isEqualTo("de");
    }

    @Test
    void anAddressThatNoDatabaseStoresIsRefused() {
        var response = processes.put(
                "/users/" + user + "/preferences",
                "{\"channels\": {\"EMAIL\": {\"enabled\": true, \"address\": \"a\\u0000@example.org\"}}}");

        assertThat(response.statusCode()).as(response.body()).isEqualTo(422);
    }

    @Test
    void everythingThatIsWrongIsSaidInTheOrderOfTheBody() {
        var response = processes.put("/users/" + user + "/preferences", """
            {"language": "x", "quietHours": {"from": "24:00", "timeZone": "Mars"}, "optOut": ["x"]}\
            """);

        assertThat(JsonMapper.shared().readTree(response.body()).findValuesAsString("field"))
                .containsExactly(
                        "channels",
                        "optOut[0]",
                        "quietHours.from",
                        "quietHours.until",
                        "quietHours.timeZone",
                        "language");
    }

    @Test
    void aListWithoutEndIsRefusedInOneSentence() {
        var spam = IntStream.range(0, 100_000).mapToObj(i -> "\"x" + i + "\"").collect(Collectors.joining(","));

        var response =
                processes.put("/users/" + user + "/preferences", "{%s, \"optOut\": [%s]}".formatted(contacts, spam));

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body())
                .contains("\"field\":\"optOut\"", "at most 100")
                .hasSizeLessThan(1_000);
    }

    /// The requests outnumber the pool's connections, so none of them may need a second connection.
    @Test
    void manyChangesAtOnceAllSucceed() throws Exception {
        try (var users = TestDatabase.rivals()) {
            var answers = users.invokeAll(IntStream.range(0, 40)
                    .<Callable<Integer>>mapToObj(i -> () -> processes
                            .put("/users/%s-%s/preferences".formatted(user, i), "{%s}".formatted(contacts))
                            .statusCode())
                    .toList());

            for (var answer : answers) {
                assertThat(answer.get()).isEqualTo(200);
            }
        }
    }

    private void choose(String choice) {
        var response = processes.put("/users/" + user + "/preferences", "{%s, %s}".formatted(contacts, choice));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void awaitSent(UUID order, String... channels) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(processes.deliveries(order))
                        .filteredOn(
                                delivery -> delivery.get("status").asString().equals("SENT"))
                        .extracting(delivery -> delivery.get("channel").asString())
                        .containsExactlyInAnyOrder(channels));
    }
}
