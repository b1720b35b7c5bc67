package io.highwater.orchestrator;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.ledger.LedgerType;
import io.highwater.outbox.erasure.Erasure;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.SagaViews.Filter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the operators' HTTP endpoints.
@Tag("full")
class OperationsIT {
    private static final TestClock CLOCK = new TestClock();
    private static final String BECAUSE = "{\"reason\":\"customer called\",\"operator\":\"olga\"}";
    private static SagaService service;

    private final UUID order = UUID.randomUUID();

    @BeforeAll
    static void start() {
        service = SagaService.start(CLOCK);
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    @Test
    void aSagaIsShownWithItsStepsAndItsTimeline() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));

        var shown = service.get("/sagas/" + saga);

        assertThat(shown.get("orderId").asString()).isEqualTo(order.toString());
        assertThat(shown.get("state").asString()).isEqualTo("RUNNING");
        assertThat(shown.get("traceId").asString()).isEqualTo("4bf92f3577b34da6a3ce929d0e0e4736");
        assertThat(shown.get("awaiting").get("step").asString()).isEqualTo("authorize-payment");
        assertThat(shown.get("steps").size()).isEqualTo(5);
        assertThat(shown.get("steps").get(0).toString())
                .isEqualTo("{\"name\":\"reserve-stock\",\"kind\":\"COMPENSATABLE\",\"state\":\"SUCCEEDED\","
                        + "\"topic\":\"inventory_commands\"}");
        assertThat(shown.get("awaiting").get("topic").asString()).isEqualTo("payment_commands");
        assertThat(shown.get("timeline").get(0).get("what").asString()).isEqualTo("STARTED");
    }

    @Test
    void sagasAreFoundByOrderStateStepAndAge() throws Exception {
        var saga = service.place(order);

        assertThat(found("orderId=" + order)).isEqualTo(saga.toString());
        assertThat(found("state=RUNNING&state=COMPENSATING&step=reserve-stock&orderId=" + order))
                .isEqualTo(saga.toString());
        assertThat(found("state=COMPLETED&orderId=" + order)).isEmpty();
        assertThat(found("olderThan=PT1M&orderId=" + order)).isEmpty();

        CLOCK.advance(Duration.ofMinutes(2));
        assertThat(found("olderThan=PT1M&orderId=" + order)).isEqualTo(saga.toString());
    }

    @Test
    void aSagaIsFoundByEveryIdThatTheLogShows() throws Exception {
        var saga = service.place(order);

        for (var id :
                List.of(saga.toString(), order.toString(), order.toString().substring(30))) {
            assertThat(found("search=" + id)).isEqualTo(saga.toString());
        }
        assertThat(found("search=4BF92F3577B34DA6A3CE929D0E0E4736&orderId=" + order))
                .isEqualTo(saga.toString());
        assertThat(found("search=" + order.toString().substring(0, 6))).isEmpty();
        assertThat(found("search=%25")).isEmpty();
    }

    @Test
    void aSagaListsTheActionsThatItAllows() throws Exception {
        var saga = service.place(order);

        var running = service.get("/sagas/" + saga).get("actions");
        var suspended = service.json(service.post("/sagas/%s/suspend".formatted(saga), BECAUSE))
                .get("actions");

        assertThat(running.propertyNames()).containsExactly("retry", "compensate", "skip-step", "suspend");
        assertThat(running.get("retry").toString()).isEqualTo("[\"reserve-stock\"]");
        assertThat(suspended.propertyNames()).containsExactly("compensate", "skip-step", "resume");
    }

    @Test
    void anActionThatNamesWhatItHasSeenTakesEffectOnceAlsoIfSentTogether() throws Exception {
        var saga = service.place(order);
        var request = "{\"reason\": \"slow\", \"seen\": %s}"
                .formatted(service.get("/sagas/" + saga).get("timeline").size());
        Callable<Integer> retry =
                () -> service.post("/sagas/%s/retry".formatted(saga), request).statusCode();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(List.of(retry, retry, retry)))
                    .map(Future::get)
                    .containsExactlyInAnyOrder(200, 409, 409);
        }

        assertThat(service.sentTypes(order)).hasSize(2);
    }

    @Test
    void aParkedInputThatCannotBeDeliveredIsListedAndDiscarded() throws Exception {
        var saga = service.place(order);
        var number = service.bean(JdbcClient.class)
                .sql("""
            INSERT INTO saga_input (kind, saga_id, saga_type, business_key, topic, message_key, message_type, caused_by,
                payload, parked_at)
            VALUES ('REPLY', ?, '', '', 'saga_replies', '', 'StockReserved.v1', '', '{', now()) RETURNING n\
            """)
                .param(saga)
                .query(Long.class)
                .single();
        var discard = "/sagas/failed-inputs/%s/discard".formatted(number);
        assertThat(service.post(discard, BECAUSE).statusCode()).isEqualTo(404);

        service.scan();

        assertThat(service.text("/sagas/failed-inputs"))
                .contains(saga.toString(), order.toString(), "StockReserved.v1");
        assertThat(service.post(discard, BECAUSE).statusCode()).isEqualTo(204);
        assertThat(service.post(discard, BECAUSE).statusCode()).isEqualTo(404);
        assertThat(service.get("/sagas/failed-inputs").get("items")).isEmpty();
        assertThat(service.text("/sagas/" + saga)).contains("discarded the parked StockReserved.v1: customer called");
    }

    @Test
    void anErasedSagaStaysInTheLedgerWithoutItsData() throws Exception {
        var saga = service.place(order);
        service.bean(JdbcClient.class)
                .sql("UPDATE saga_instance SET status = 'COMPLETED' WHERE saga_id = ?")
                .param(saga)
                .update();

        service.bean(Erasure.class).erase(order.toString());

        var entries = service.post(
                "/ledgers/%s/lookup".formatted(LedgerType.ORDER_SAGAS.name()), "{\"keys\":[\"%s\"]}".formatted(order));
        assertThat(entries.body()).contains(saga.toString(), "ERASED");
        assertThat(found("orderId=" + order)).isEmpty();
    }

    @Test
    void aListGoesOnWhereTheCursorPoints() throws Exception {
        // Makes these sagas newer than those of other tests in this database, whose clocks ran ahead.
        CLOCK.advance(Duration.ofDays(1));
        var older = service.place(order);
        CLOCK.advance(Duration.ofMillis(10));
        var younger = service.place(UUID.randomUUID());

        var first = service.get("/sagas?limit=1");
        var second =
                service.get("/sagas?limit=1&cursor=" + first.get("nextCursor").asString());

        assertThat(first.get("items").get(0).get("sagaId").asString()).isEqualTo(younger.toString());
        assertThat(second.get("items").get(0).get("sagaId").asString()).isEqualTo(older.toString());
    }

    /// Uses generic plans, as PostgreSQL does for a frequent query.
    @ParameterizedTest
    @MethodSource("rareSagas")
    void aSearchForRareSagasDoesNotReadAllOthers(Filter filter) {
        service.bean(TransactionTemplate.class).executeWithoutResult(transaction -> {
            transaction.setRollbackOnly();
            insertCompletedSagas();
            var before = rowsRead();

            service.bean(SagaViews.class).find(filter);

            assertThat(rowsRead() - before).isLessThan(1000);
        });
    }

    static List<Filter> rareSagas() {
        return List.of(
                filter(Set.of(SagaStatus.SUSPENDED), Optional.empty(), Optional.empty()),
                filter(Set.of(), Optional.of("no-such-step"), Optional.empty()),
                filter(Set.of(), Optional.empty(), Optional.of(Instant.EPOCH)));
    }

    private static Filter filter(Set<SagaStatus> states, Optional<String> step, Optional<Instant> startedBefore) {
        return new Filter(states, Optional.empty(), Optional.empty(), step, startedBefore, Optional.empty(), 50);
    }

    private static void insertCompletedSagas() {
        for (var statement : List.of("SET LOCAL plan_cache_mode = force_generic_plan", """
            INSERT INTO saga_instance (saga_id, type, business_key, data, state, status, started_at, updated_at)
            SELECT gen_random_uuid(), 'order', gen_random_uuid(), '{}', '{}', 'COMPLETED', now(), now()
            FROM generate_series(1, 5000)\
            """, "ANALYZE saga_instance")) {
            service.bean(JdbcClient.class).sql(statement).update();
        }
    }

    private static long rowsRead() {
        return service.bean(JdbcClient.class).sql("""
            SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'saga_instance'\
            """).query(Long.class).single();
    }

    @Test
    void compensateBeginsAndIsAudited() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));

        var response = service.post("/sagas/" + saga + "/compensate", BECAUSE);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(service.json(response).get("state").asString()).isEqualTo("COMPENSATING");
        assertThat(service.sentTypes(order)).endsWith("VoidPayment.v1");
        assertThat(service.sent(order).getLast().traceparent()).startsWith("00-4bf92f3577b34da6a3ce929d0e0e4736-");
        assertThat(service.get("/sagas/" + saga).get("timeline").toString())
                .contains("\"what\":\"OPERATOR_COMPENSATED\",\"actor\":\"olga\"", "customer called");
    }

    @Test
    void compensateIsAConflictOnceThePaymentIsBeingCaptured() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));
        service.reply(order, new PaymentAuthorized(saga, order, 1999));

        var response = service.post("/sagas/" + saga + "/compensate", BECAUSE);

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
        assertThat(service.sentTypes(order)).endsWith("CapturePayment.v1");
    }

    @Test
    void aSuspendedSagaSendsNothingUntilItIsResumed() throws Exception {
        var saga = service.place(order);

        service.post("/sagas/" + saga + "/suspend", BECAUSE);
        service.reply(order, new StockReserved(saga, order));
        CLOCK.advance(Duration.ofMinutes(1));
        service.scan();
        assertThat(service.state(saga)).isEqualTo("SUSPENDED");
        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1");

        service.post("/sagas/" + saga + "/resume", BECAUSE);
        assertThat(service.state(saga)).isEqualTo("RUNNING");
        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "AuthorizePayment.v1");
    }

    @Test
    void theTimelineNamesWhoIsLoggedInWhateverTheBodySays() throws Exception {
        var saga = service.place(order);

        MockMvcBuilders.webAppContextSetup(service.web())
                .build()
                .perform(MockMvcRequestBuilders.post("/sagas/{id}/suspend", saga)
                        .principal(() -> "erik")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(BECAUSE));

        assertThat(service.get("/sagas/" + saga).findValuesAsString("actor"))
                .contains("erik")
                .doesNotContain("olga");
    }

    @Test
    void skipStepGoesOnWithoutTheAnswerAndIsAudited() throws Exception {
        var saga = service.place(order);

        var refused = service.post(
                "/sagas/" + saga + "/skip-step", "{\"reason\": \"counted by hand\", \"step\": \"ship-order\"}");
        var skipped = service.post("/sagas/" + saga + "/skip-step", BECAUSE);

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(service.json(refused).at("/violations/0/value").asString()).isEqualTo("RUNNING");
        assertThat(skipped.statusCode()).isEqualTo(200);
        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "AuthorizePayment.v1");
        assertThat(service.get("/sagas/" + saga).get("timeline").toString())
                .contains("\"what\":\"OPERATOR_SKIPPED\",\"actor\":\"olga\"", "customer called");
    }

    @Test
    void retryAsksAgain() throws Exception {
        var saga = service.place(order);

        service.post("/sagas/" + saga + "/retry", BECAUSE);

        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "ReserveStock.v1");
    }

    @ParameterizedTest
    @CsvSource({"'{}'", "'{\"reason\":\" \"}'", "'not json'"})
    void withoutAReasonNothingIsDone(String body) throws Exception {
        var saga = service.place(order);

        var response = service.post("/sagas/" + saga + "/retry", body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1");
    }

    @Test
    void unknownSagasAndSenselessQuestionsAreProblems() throws Exception {
        assertThat(service.post("/sagas/" + order + "/retry", BECAUSE).statusCode())
                .isEqualTo(404);
        assertThat(service.get("/sagas/" + order).get("status").asInt()).isEqualTo(404);
        assertThat(service.get("/sagas/not-an-id").get("status").asInt()).isEqualTo(400);
        assertThat(service.get("/sagas?limit=0").get("status").asInt()).isEqualTo(400);
        assertThat(service.get("/sagas?state=LOST").get("status").asInt()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /sagas/not-an-id              | sagaId    | must be a UUID
        /sagas?limit=501              | limit     | must be between 1 and 500
        /sagas?limit=many             | limit     | whole number
        /sagas?state=LOST             | state     | COMPENSATING
        /sagas?state=%20              | state     | COMPENSATING
        /sagas?olderThan=PT9999999999999H | olderThan | must be from 0s to 36500d
        /sagas?olderThan=-PT5M        | olderThan | must be from 0s to 36500d
        /sagas?olderThan=old          | olderThan | PT5M
        /sagas?cursor=x               | cursor    | must be a UUID
        /sagas?orderId=%00            | orderId   | NUL
        /sagas?step=%00               | step      | NUL
        """)
    void aSenselessQuestionIsToldWhichFieldAndWhy(String path, String field, String reason) throws Exception {
        var problem = service.get(path);

        assertThat(problem.get("status").asInt()).isEqualTo(400);
        assertThat(problem.at("/violations/0/field").asString()).isEqualTo(field);
        assertThat(problem.at("/violations/0/reason").asString()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {}                                           | reason
        {"reason": "a\\u0000b"}                      | reason
        {"reason": ["x"]}                            | reason
        {"reason": "x", "operator": ""}              | operator
        {"reason": "x", "oprator": "olga"}           | oprator
        """)
    void aWrongFieldOfAnOperationIsNamed(String body, String field) throws Exception {
        var response = service.post("/sagas/" + service.place(order) + "/suspend", body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(service.json(response).at("/violations/0/field").asString()).isEqualTo(field);
    }

    @Test
    void aRejectedRequestIsToldAsAProblem() throws Exception {
        var response = service.post("/sagas", BECAUSE);

        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
    }

    @Test
    void theApiDescribesItself() throws Exception {
        var description = service.get("/v3/api-docs");

        assertThat(description.get("paths").has("/sagas/{sagaId}/skip-step")).isTrue();
        assertThat(service.text("/swagger-ui/index.html")).contains("swagger-ui");
    }

    @Test
    void healthAndMetricsTellHowItGoes() throws Exception {
        service.place(order);

        assertThat(service.get("/actuator/health/readiness").get("status").asString())
                .isEqualTo("UP");
        assertThat(service.text("/actuator/prometheus"))
                .contains("saga_active{", "saga_oldest_age_seconds{", "saga_events_total{");
    }

    private static String found(String query) throws Exception {
        var items = service.get("/sagas?" + query).get("items");
        return items.isEmpty() ? "" : items.get(0).get("sagaId").asString();
    }
}
