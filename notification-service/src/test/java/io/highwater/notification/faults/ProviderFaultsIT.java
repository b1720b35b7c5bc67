package io.highwater.notification.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.notification.channel.http.SingleAttemptHttpClient;
import io.highwater.notification.faults.LocalProviders.Taken;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that deliveries recover after both providers fail in each possible way while events keep arriving.
@Tag("full")
class ProviderFaultsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int USERS = 8;
    private static final int EVENTS_EACH = 5;
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private static LocalProviders providers;
    private static RealProcesses processes;

    @BeforeAll
    static void start(@TempDir Path folder) {
        providers = new LocalProviders();
        processes = new RealProcesses(providers, folder);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        processes.close();
        providers.close();
    }

    /// A user with a phone number, a device, and orders in the sequence of their confirmation.
    private record User(String id, String number, List<UUID> orders) {
        static User next() {
            var id = "user-" + UUID.randomUUID();
            return new User(
                    id,
                    String.format(Locale.ROOT, "+1555%07d", NUMBERS.incrementAndGet()),
                    IntStream.range(0, EVENTS_EACH)
                            .mapToObj(_ -> UUID.randomUUID())
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "WELL")
    void theTopicIsReadAllTheSameAndEverythingArrivesInOrderOrIsParkedWithItsReason(Mood mood) {
        var users = IntStream.range(0, USERS).mapToObj(_ -> User.next()).toList();
        users.forEach(this::moveIn);
        providers.become(mood);

        IntStream.range(0, EVENTS_EACH)
                .forEach(i -> users.forEach(user ->
                        processes.announce(new OrderConfirmed(user.orders().get(i), user.id(), 100, Instant.now()))));

        await().atMost(TIMEOUT).until(() -> deliveries(users).size() == 2 * USERS * EVENTS_EACH);
        await().atMost(TIMEOUT).until(() -> processes.health().contains("CIRCUIT_OPEN"));
        await().atMost(TIMEOUT).until(() -> processes.lag() == 0);
        providers.become(Mood.WELL);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(deliveries(users))
                        .allSatisfy(delivery -> assertThat(delivery).matches("SENT.*|PARKED .+")));
        await().atMost(TIMEOUT).until(() -> processes.health().stream().allMatch("UP"::equals));
        users.forEach(this::assertToldInOrder);
    }

    @Test
    void anSmsThatTwilioCouldNotDeliverTurnsToTheNextChannel() throws Exception {
        var user = User.next();
        moveIn(user);
        processes
                .jdbc()
                .sql("UPDATE preference SET channel_order = '{SMS,PUSH}' WHERE user_id = :user")
                .param("user", user.id())
                .update();
        processes.announce(new OrderConfirmed(user.orders().getFirst(), user.id(), 100, Instant.now()));
        await().atMost(TIMEOUT).until(() -> orders(user, user.number()).size() == 1);
        var sms = providers.taken().stream()
                .filter(message -> message.address().equals(user.number()))
                .findFirst()
                .orElseThrow();

        assertThat(report(sms, "not Twilio's")).isEqualTo(403);
        assertThat(report(sms, "secret")).isEqualTo(204);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(deliveries(List.of(user)))
                        .containsExactlyInAnyOrder("UNDELIVERABLE not delivered 30005", "SENT "));
        assertThat(orders(user, "device-" + user.number())).isNotEmpty();
    }

    /// Callback URLs of earlier releases have no `attempt` parameter.
    @ParameterizedTest
    @ValueSource(strings = {"&attempt=1", ""})
    void aReportCountsWhileItsSmsIsInDoubt(String attempt) throws Exception {
        var user = User.next();
        var id = UUID.randomUUID();
        processes.jdbc().sql("""
            INSERT INTO delivery (id, event_id, event_type, order_id, user_id, channel, address, subject, body,
                traceparent, status, attempts, in_doubt, created_at, due_at)
            VALUES (:id, :user, 'OrderShipped.v1', :id, :user, 'SMS', '+15550000100', '', 'Shipped',
                '', 'RETRYING', 1, true, now(), now() + interval '1 day')\
            """).param("id", id).param("user", user.id()).update();

        report(new Taken("SM1", "", "", RealProcesses.REPORTS + "?delivery=" + id + attempt), "secret");

        assertThat(deliveries(List.of(user))).containsExactly("UNDELIVERABLE not delivered 30005");
    }

    /// Posts a status callback, signed as Twilio does: over the URL and all fields in sorted order.
    private static int report(Taken sms, String authToken) throws Exception {
        var mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(authToken.getBytes(UTF_8), "HmacSHA1"));
        var signed = sms.report() + "ErrorCode30005MessageSid" + sms.id() + "MessageStatusundelivered";
        var request = HttpRequest.newBuilder(SingleAttemptHttpClient.at(processes.uri(), URI.create(sms.report())))
                .header("X-Twilio-Signature", Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(UTF_8))))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("MessageSid=" + sms.id() + "&MessageStatus=undelivered&ErrorCode=30005"))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            return http.send(request, BodyHandlers.discarding()).statusCode();
        }
    }

    private void moveIn(User user) {
        processes
                .jdbc()
                .sql("INSERT INTO preference (user_id, version) VALUES (:user, 1)")
                .param("user", user.id())
                .update();
        processes
                .jdbc()
                .sql("""
                    INSERT INTO contact (user_id, channel, enabled, address)
                    VALUES (:user, 'SMS', true, :number), (:user, 'PUSH', true, 'device-' || :number)\
                    """)
                .param("user", user.id())
                .param("number", user.number())
                .update();
    }

    /// Returns the status and last cause of each delivery.
    private List<String> deliveries(List<User> users) {
        return processes
                .jdbc()
                .sql("""
                    SELECT d.status || ' ' || coalesce((SELECT cause FROM delivery_attempt a WHERE a.delivery_id = d.id
                                                        ORDER BY number DESC LIMIT 1), '')
                    FROM delivery d WHERE user_id IN (:users)\
                    """)
                .param("users", users.stream().map(User::id).toList())
                .query(String.class)
                .list();
    }

    /// Asserts the message order. A push may be duplicated, since it replaces its first copy, but an SMS may not.
    private void assertToldInOrder(User user) {
        var sms = orders(user, user.number());
        var push = orders(user, "device-" + user.number());

        assertThat(sms).as("SMS to %s", user.id()).doesNotHaveDuplicates().isSorted();
        assertThat(push).as("push to %s", user.id()).isSorted();
    }

    /// Returns, for each message to this address, the index of the order that it mentions.
    private static List<Integer> orders(User user, String address) {
        return providers.taken().stream()
                .filter(message -> message.address().equals(address))
                .map(Taken::text)
                .map(text -> IntStream.range(0, EVENTS_EACH)
                        .filter(i -> text.contains(user.orders().get(i).toString()))
                        .findFirst()
                        .orElseThrow())
                .collect(Collectors.toList());
    }
}
