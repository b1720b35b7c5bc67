package io.highwater.outbox.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.erasure.Erasure;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;
import tools.jackson.databind.json.JsonMapper;

@Tag("full")
@SpringBootTest(properties = {"spring.application.name=tickets", "highwater.database=tickets"})
class IdempotencyKeyIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("tickets");
    }

    private static final String BODY = "{\"row\": 1, \"seat\": 2}";

    private final String key = UUID.randomUUID().toString();

    @Autowired
    private Tickets tickets;

    private MockMvcTester rest;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Tickets.class)
    static class Application {}

    record Ticket(int number) {}

    /// Its JSON has a number that no reader can set.
    static final class Receipt {
        private int count;

        public int getNumber() {
            return count;
        }
    }

    @RestController
    static class Tickets {
        final AtomicInteger sold = new AtomicInteger();
        final Semaphore slowSales = new Semaphore(0);

        @PostMapping("/shows/{show}/tickets")
        Ticket sell(@RequestBody Map<String, Integer> seat, IdempotencyKey key) {
            return key.once(seat, Ticket.class, () -> {
                if (seat.containsKey("slow")) {
                    slowSales.acquireUninterruptibly();
                }
                if (seat.containsKey("taken")) {
                    throw new RefusedRequestException("seat", "is taken");
                }
                return new Ticket(sold.incrementAndGet());
            });
        }

        @PostMapping("/receipts")
        Receipt print(IdempotencyKey key) {
            return key.required().once("", Receipt.class, () -> {
                var receipt = new Receipt();
                receipt.count = 1;
                return receipt;
            });
        }
    }

    @BeforeEach
    void connect(WebApplicationContext context) {
        rest = MockMvcTester.from(context);
    }

    @Test
    void aRepetitionGetsTheStoredResultHoweverItsBodyIsWritten() {
        var first = numberIn(post("ada", "hamlet", BODY));

        assertThat(numberIn(post("ada", "hamlet", "{ \"seat\":2,\"row\":1 }"))).isEqualTo(first);
        assertThat(tickets.sold).hasValue(first);
    }

    @Test
    void anotherBodyOrPathIsRefused() {
        post("ada", "hamlet", BODY);

        assertThat(post("ada", "hamlet", "{}")).hasStatus(422);
        assertThat(post("ada", "faust", BODY)).hasStatus(422);
    }

    @Test
    void eachCallerHasKeysOfItsOwn() {
        assertThat(numberIn(post("ada", "hamlet", BODY))).isNotEqualTo(numberIn(post("bob", "hamlet", BODY)));
    }

    @Test
    void aRepetitionIsAConflictWhileTheFirstRequestRuns() {
        var first = CompletableFuture.supplyAsync(() -> post("ada", "hamlet", "{\"slow\": 1}"));
        await().atMost(Duration.ofSeconds(30)).until(tickets.slowSales::hasQueuedThreads);

        assertThat(post("ada", "hamlet", "{\"slow\": 1}")).hasStatus(409);
        assertThat(post("bob", "hamlet", BODY)).hasStatusOk();
        tickets.slowSales.release();

        assertThat(numberIn(first.join())).isEqualTo(numberIn(post("ada", "hamlet", "{\"slow\": 1}")));
    }

    @Test
    void aRefusedRequestLeavesItsKeyUnused() {
        assertThat(post("ada", "hamlet", "{\"taken\": 1}")).hasStatus(400);
        assertThat(post("ada", "hamlet", BODY)).hasStatusOk();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "ä", "\"open end"})
    void aMalformedKeyIsRefused(String malformed) {
        assertThat(rest.post().uri("/receipts").header(IdempotencyKey.HEADER, malformed))
                .hasStatus(400)
                .bodyText()
                .contains("visible ASCII");
    }

    @Test
    void aRequiredKeyMustBeGiven() {
        assertThat(rest.post().uri("/receipts")).hasStatus(400).bodyText().contains("must be given");
    }

    @Test
    void aResultThatCouldNotBeRepeatedFailsTheFirstRequest() {
        assertThat(rest.post().uri("/receipts").header(IdempotencyKey.HEADER, "\"quoted key\""))
                .hasStatus(500);
    }

    @Test
    void anOldKeyIsForgotten(@Autowired JdbcClient jdbc, @Autowired List<Expiry> expiries) {
        var first = numberIn(post("ada", "hamlet", BODY));
        jdbc.sql("UPDATE idempotency_key SET created_at = now() - interval '8 days' WHERE key = ?")
                .param(key)
                .update();

        expiries.forEach(Expiry::run);

        assertThat(numberIn(post("ada", "hamlet", BODY))).isGreaterThan(first);
    }

    @Test
    void anErasedResponseIsGoneAndItsRequestIsNotExecutedAgain(@Autowired Erasure erasure) {
        post("eve", "hamlet", BODY);
        var others = numberIn(post("ada", "hamlet", BODY));

        assertThat(erasure.erase(List.of("eve", "number")).erased()).containsEntry("stored responses", 1);

        assertThat(post("eve", "hamlet", BODY)).hasStatus(410);
        assertThat(numberIn(post("ada", "hamlet", BODY))).isEqualTo(others).isEqualTo(tickets.sold.get());
    }

    private MvcTestResult post(String caller, String show, String body) {
        return rest.post()
                .uri("/shows/{show}/tickets", show)
                .principal(() -> caller)
                .header(IdempotencyKey.HEADER, key)
                .contentType("application/json")
                .content(body)
                .exchange();
    }

    private static int numberIn(MvcTestResult response) {
        assertThat(response).hasStatusOk();
        return JsonMapper.shared()
                .readValue(response.getResponse().getContentAsByteArray(), Ticket.class)
                .number();
    }
}
