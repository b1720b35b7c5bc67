package io.highwater.order.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.highwater.order.ordering.OrderCommandHandler;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/// Tests admission control. Each test starts at the limit, and no order finishes because there is no broker.
@Tag("full")
@SpringBootTest(
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "highwater.bootstrap-servers=localhost:1",
            "highwater.order.admission.max-open-orders=2",
            "highwater.order.admission.min-rate=0"
        })
@DirtiesContext
class AdmissionIT {
    static {
        TestDatabase.useForServices();
    }

    @Autowired
    private AdmissionControl admission;

    @Autowired
    private OpenOrderCounter openOrders;

    @Autowired
    private OrderCommandHandler commandHandler;

    @Autowired
    private JdbcClient jdbc;

    private final String user = "user-" + UUID.randomUUID();
    private RestClient http;
    private UUID first;

    @BeforeEach
    void reachTheLimit(@LocalServerPort int port) {
        http = RestClient.builder()
                .baseUrl("http://localhost:" + port)
                .defaultStatusHandler(_ -> true, (_, _) -> {})
                .build();
        jdbc.sql("UPDATE orders SET status = 'REJECTED', reason = 'TEST' WHERE status IN ('PENDING', 'CONFIRMED')")
                .update();
        admission.refresh();
        first = idOf(order("first"));
        admission.refresh();
        idOf(order());
    }

    @Test
    void aRefusedOrderLeavesNothingBehind() {
        for (var answer : List.of(order(), order("third"))) {
            assertThat(answer.getStatusCode()).isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);
            assertThat(answer.getHeaders().getFirst("Retry-After")).isEqualTo("2");
            assertThat(answer.getHeaders().getContentType()).isEqualTo(MediaType.APPLICATION_PROBLEM_JSON);
        }

        assertThat(rows("orders WHERE user_id")).isEqualTo(2);
        assertThat(rows("outbox_event WHERE message_key")).isEqualTo(2);
        assertThat(rows("idempotency_key WHERE user_id")).isEqualTo(1);
    }

    @Test
    void refusalsAreSeenAndTheServiceStaysUp() {
        order();

        var health = get("/actuator/health");
        assertThat(health.getStatusCode()).isEqualTo(HttpStatus.OK);
        assertThat(health.getBody()).contains("REFUSING", "the limit of 2 open orders");
        assertThat(get("/actuator/prometheus").getBody()).containsPattern("order_admission_refused_total\\S* [1-9]");
    }

    @Test
    void aRepeatedKeyAReadAndACancellationPass() {
        assertThat(idOf(order("first"))).isEqualTo(first);
        assertThat(get("/orders/" + first).getStatusCode()).isEqualTo(HttpStatus.OK);
        assertThat(ask("cancel")).isEqualTo(202);
    }

    @Test
    void anOrderThatEndsMakesRoomForOneAndCanBeReturned() {
        assertThat(order("third").getStatusCode()).isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);

        commandHandler.confirm(first);
        commandHandler.ship(first);
        admission.refresh();

        assertThat(order("third").getStatusCode()).isEqualTo(HttpStatus.CREATED);
        assertThat(order().getStatusCode()).isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);
        assertThat(ask("return")).isEqualTo(202);
    }

    @Test
    void anotherInstanceHasTheSameLimit() {
        var other = instance(new AdmissionSettings(true, 2, 0), Duration.ZERO);

        assertThatExceptionOfType(OverloadException.class).isThrownBy(() -> other.admit(() -> false, () -> true));
    }

    @Test
    void itCanBeSwitchedOff() {
        assertThat(takes(instance(new AdmissionSettings(false, 2, 0), Duration.ZERO)))
                .isTrue();
    }

    @Test
    void ordersThatAreStuckForLongDoNotCount() {
        assertThat(takes(instance(new AdmissionSettings(true, 2, 0), Duration.ofHours(1))))
                .isTrue();
    }

    @Test
    void instancesShareTheMinimumRate() {
        var instances = Stream.generate(() -> instance(new AdmissionSettings(true, 2, 3), Duration.ZERO))
                .limit(4)
                .toList();
        long startNs = System.nanoTime();
        jdbc.sql("UPDATE admission_bucket SET empty_at = now() - interval '1 day'")
                .update();

        long taken = IntStream.range(0, 200)
                .parallel()
                .filter(n -> takes(instances.get(n % 4)))
                .count();

        long seconds = Duration.ofNanos(System.nanoTime() - startNs).toSeconds() + 1;
        assertThat(taken).isBetween(3L * 10, 3 * (10 + seconds));
    }

    @Test
    void aClockThatWasSetBackDoesNotStopTheMinimumRate() {
        jdbc.sql("UPDATE admission_bucket SET empty_at = now() + interval '1 day'")
                .update();

        assertThat(takes(instance(new AdmissionSettings(true, 2, 1), Duration.ZERO)))
                .isTrue();
    }

    private AdmissionControl instance(AdmissionSettings settings, Duration later) {
        var meters = new SimpleMeterRegistry();
        var clock = Clock.offset(Clock.systemUTC(), later);
        var control = new AdmissionControl(
                settings,
                openOrders,
                new TokenBucket(jdbc, settings),
                new AdmissionMonitor(meters, clock),
                clock,
                meters,
                8);
        control.refresh();
        return control;
    }

    private static boolean takes(AdmissionControl control) {
        try {
            return control.admit(() -> false, () -> true);
        } catch (OverloadException _) {
            return false;
        }
    }

    private ResponseEntity<String> order(String... key) {
        return http.post()
                .uri("/orders")
                .contentType(MediaType.APPLICATION_JSON)
                .header("Idempotency-Key", key)
                .body("{\"userId\": \"%s\", \"lines\": [{\"sku\": \"book\", \"quantity\": 1}]}".formatted(user))
                .retrieve()
                .toEntity(String.class);
    }

    private int ask(String action) {
        return http.post()
                .uri("/orders/{id}/{action}", first, action)
                .retrieve()
                .toBodilessEntity()
                .getStatusCode()
                .value();
    }

    private ResponseEntity<String> get(String path) {
        return http.get().uri(path).retrieve().toEntity(String.class);
    }

    private int rows(String ofUser) {
        return jdbc.sql("SELECT count(*) FROM " + ofUser + " = ?")
                .param(user)
                .query(Integer.class)
                .single();
    }

    private static UUID idOf(ResponseEntity<String> answer) {
        assertThat(answer.getStatusCode()).isEqualTo(HttpStatus.CREATED);
        return UUID.fromString(
                JsonMapper.shared().readTree(answer.getBody()).get("orderId").asString());
    }
}
