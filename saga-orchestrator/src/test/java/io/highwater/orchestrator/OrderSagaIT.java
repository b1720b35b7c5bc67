package io.highwater.orchestrator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.saga.DueSagas;
import io.highwater.saga.internal.store.SagaStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the order saga on a real database. The test simulates the relay and the participants.
@Tag("full")
class OrderSagaIT {
    private static final TestClock CLOCK = new TestClock();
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
    void aGoodOrderCompletes() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));
        service.reply(order, new PaymentAuthorized(saga, order, 1999));
        service.reply(order, new PaymentCaptured(saga, order, 1999));
        service.announce(order, new OrderConfirmed(order, "alice", 1999, now()));
        service.announce(order, new OrderShipped(order, "alice", "T-1", now()));

        assertThat(service.sentTypes(order))
                .containsExactly(
                        "ReserveStock.v1",
                        "AuthorizePayment.v1",
                        "CapturePayment.v1",
                        "ConfirmOrder.v1",
                        "ShipOrder.v1");
        assertThat(service.state(saga)).isEqualTo("COMPLETED");
    }

    /// The relay can read a commit from the WAL before the commit is visible to other transactions.
    @Test
    void anAnswerThatIsFasterThanTheCommitOfItsSagaIsTaken() {
        var delivery = service.bean(TransactionTemplate.class).execute(_ -> {
            var saga = service.place(order);
            var command = service.sent(order).getLast().id().toString();
            Runnable answer =
                    () -> service.receive("saga_replies", new StockReserved(saga, order), "early-" + order, command);
            CompletableFuture.runAsync(answer, Thread::startVirtualThread).join();
            return answer;
        });

        delivery.run(); // The inbox drops this duplicate.
        service.scan();

        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "AuthorizePayment.v1");
    }

    @Test
    void commandsNameTheOrderAsCorrelationAndTheSagaAsKey() {
        var saga = service.place(order);

        var command = service.sent(order).getFirst();

        assertThat(command.topic()).isEqualTo("inventory_commands");
        assertThat(command.key()).isEqualTo(saga.toString());
        assertThat(command.correlation()).isEqualTo(order.toString());
        assertThat(command.payload()).contains("\"sku\":\"book\"");
    }

    @Test
    void withoutStockTheOrderIsRejected() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockRejected(saga, order, "book", 1, 0));
        service.announce(order, new OrderRejected(order, "alice", "OUT_OF_STOCK", "", now()));

        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "RejectOrder.v1");
        assertThat(service.sent(order).getLast().payload()).contains("\"reason\":\"OUT_OF_STOCK\"");
        assertThat(service.state(saga)).isEqualTo("REJECTED");
    }

    @Test
    void aDeclinedPaymentReleasesTheStock() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));
        service.reply(order, new PaymentDeclined(saga, order, "CREDIT_EXCEEDED", "limit 1000"));
        service.reply(order, new StockReleased(saga, order));
        service.announce(order, new OrderRejected(order, "alice", "CREDIT_EXCEEDED", "", now()));

        assertThat(service.sentTypes(order))
                .containsExactly("ReserveStock.v1", "AuthorizePayment.v1", "ReleaseStock.v1", "RejectOrder.v1");
        assertThat(service.get("/sagas/" + saga).toString()).contains("StockReserved", "StockReleased");
        assertThat(service.state(saga)).isEqualTo("REJECTED");
    }

    @Test
    void aSilentParticipantIsAskedAgainInTheSagasTraceAndThenCompensated() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));

        passesInSilence(Duration.ofSeconds(10));
        passesInSilence(Duration.ofSeconds(20));
        service.reply(order, new PaymentVoided(saga, order));
        service.reply(order, new StockReleased(saga, order));

        assertThat(service.sentTypes(order))
                .containsExactly(
                        "ReserveStock.v1",
                        "AuthorizePayment.v1",
                        "AuthorizePayment.v1",
                        "VoidPayment.v1",
                        "ReleaseStock.v1",
                        "RejectOrder.v1");
        var commands = service.sent(order);
        assertThat(commands.get(2).id()).isEqualTo(commands.get(1).id());
        assertThat(commands.get(2).traceparent()).startsWith("00-4bf92f3577b34da6a3ce929d0e0e4736-");
        assertThat(commands.getLast().payload()).contains("\"reason\":\"TIMED_OUT\"");
    }

    @Test
    void aSilentPivotEndsAtTheOperatorAndALateAnswerGoesOn() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));
        service.reply(order, new PaymentAuthorized(saga, order, 1999));
        passesInSilence(Duration.ofSeconds(10));
        passesInSilence(Duration.ofSeconds(20));
        passesInSilence(Duration.ofSeconds(40));

        assertThat(service.state(saga)).isEqualTo("NEEDS_OPERATOR");
        service.reply(order, new PaymentCaptured(saga, order, 1999));

        assertThat(service.sentTypes(order)).endsWith("CapturePayment.v1", "CapturePayment.v1", "ConfirmOrder.v1");
        assertThat(service.state(saga)).isEqualTo("RUNNING");
    }

    @Test
    void aCustomersCancelTakesBackWhatWasDone() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));

        service.announce(order, new CancellationRequested(order, "alice", "too slow", now()));
        service.reply(order, new PaymentVoided(saga, order));
        service.reply(order, new StockReleased(saga, order));

        assertThat(service.sentTypes(order)).endsWith("VoidPayment.v1", "ReleaseStock.v1", "RejectOrder.v1");
        assertThat(service.sent(order).getLast().payload())
                .contains("\"reason\":\"CANCELLED\"", "cancelled by the customer: too slow");
    }

    @Test
    void anOperatorsCancelIsInTheTimelineAndItsReasonNowhereElse() throws Exception {
        var saga = service.place(order);

        service.announce(order, new CancellationRequested(order, "alice", "", now(), "olga", "looks like fraud"));
        service.reply(order, new StockReleased(saga, order));

        assertThat(service.sent(order).getLast().payload())
                .contains("cancelled by an operator")
                .doesNotContain("olga", "fraud");
        assertThat(service.get("/sagas/" + saga).get("timeline").toString())
                .contains("\"actor\":\"olga\"", "looks like fraud");
    }

    @Test
    void aCancelInTheSameBatchAsItsOrderIsHeard() {
        var placed = new OrderPlaced(order, "alice", List.of(new OrderLine("book", 1, 1999)), 1999, now());

        service.receiveTogether("orders_events", placed, new CancellationRequested(order, "alice", "", now()));

        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "ReleaseStock.v1");
    }

    @Test
    void aCancelThatOvertakesItsOrderIsHeard() {
        service.receiveTogether("orders_events", new CancellationRequested(order, "alice", "", now()));

        service.reply(order, new StockReserved(service.place(order), order));

        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "ReleaseStock.v1");
    }

    @Test
    void aCancelThatComesTooLateIsInTheTimelineAndChangesNothing() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockReserved(saga, order));
        service.reply(order, new PaymentAuthorized(saga, order, 1999));

        service.announce(order, new CancellationRequested(order, "alice", "", now()));

        assertThat(service.sentTypes(order)).endsWith("CapturePayment.v1");
        assertThat(service.get("/sagas/" + saga).toString()).contains("CANCEL_IGNORED", "too late");
    }

    @Test
    void aReturnIsASagaOfItsOwnBesideTheOrders() throws Exception {
        var placed = service.place(order);
        service.announce(order, new ReturnRequested(order, "alice", "too small", now()));
        var returning = service.sagaOf("return", order);
        service.reply(order, new PaymentRefunded(returning, order, 1999));
        service.reply(order, new StockReturned(returning, order));
        service.announce(order, new OrderReturned(order, "alice", 1999, now()));

        assertThat(service.sentTypes(order))
                .containsExactly("ReserveStock.v1", "RefundPayment.v1", "ReturnStock.v1", "CompleteReturn.v1");
        assertThat(service.state(returning)).isEqualTo("COMPLETED");
        assertThat(service.state(placed)).isEqualTo("RUNNING");
        assertThat(service.get("/sagas?orderId=" + order).get("items")).hasSize(2);
    }

    @Test
    void theSameReplyDeliveredTwiceCountsOnce() throws Exception {
        var saga = service.place(order);
        var cause = service.sent(order).getLast().id().toString();
        var id = service.reply(order, new StockReserved(saga, order));

        service.receive("saga_replies", new StockReserved(saga, order), id, cause);

        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "AuthorizePayment.v1");
        assertThat(service.get("/sagas/" + saga).toString()).doesNotContain("ANSWER_IGNORED");
    }

    @Test
    void aLateReplyIsInTheTimelineAndChangesNothing() throws Exception {
        var saga = service.place(order);
        service.reply(order, new StockRejected(saga, order, "book", 1, 0));

        service.reply(order, new StockReserved(saga, order));

        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1", "RejectOrder.v1");
        var timeline = service.get("/sagas/" + saga).get("timeline");
        assertThat(timeline.get(timeline.size() - 1).get("what").asString()).isEqualTo("ANSWER_IGNORED");
    }

    @Test
    void anOrderAnnouncedTwiceHasOneSaga() throws Exception {
        var saga = service.place(order);

        assertThat(service.place(order)).isEqualTo(saga);
        assertThat(service.sentTypes(order)).containsExactly("ReserveStock.v1");
        assertThat(service.get("/sagas/" + saga).toString()).contains("START_IGNORED");
    }

    @Test
    void aReplyForAnUnknownSagaIsPassedOver() {
        service.receive(
                "saga_replies",
                new StockReserved(order, order),
                UUID.randomUUID().toString(),
                "");

        assertThat(service.sentTypes(order)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE saga_log SET detail = ''", "DELETE FROM saga_log", "TRUNCATE saga_log"})
    void theTimelineCannotBeChanged(String change) {
        service.place(order);

        assertThatThrownBy(() -> service.bean(JdbcClient.class).sql(change).update())
                .hasMessageContaining("append-only");
    }

    @Test
    void anOldSagaIsDeletedWithItsTimelineOnceItHasEnded() {
        var ended = service.place(order);
        service.reply(order, new StockRejected(ended, order, "book", 1, 0));
        service.announce(order, new OrderRejected(order, "alice", "OUT_OF_STOCK", "", now()));
        var open = service.place(UUID.randomUUID());
        CLOCK.advance(Duration.ofSeconds(1));

        service.bean(SagaStore.class).deleteEndedBefore(now(), 1000);

        assertThat(timelineOf(ended)).isZero();
        assertThat(timelineOf(open)).isPositive();
    }

    private static long timelineOf(UUID saga) {
        return service.bean(JdbcClient.class)
                .sql("SELECT count(*) FROM saga_instance JOIN saga_log USING (saga_id) WHERE saga_id = :saga")
                .param("saga", saga)
                .query(Long.class)
                .single();
    }

    /// Without a broker the service consumes nothing, so the replies could be waiting in the topics.
    @Test
    void deadlinesDoNotCountBeforeAnswersCouldBeHeard() throws Exception {
        var saga = service.place(order);
        CLOCK.advance(Duration.ofMinutes(11));

        service.bean(DueSagas.class).scanOnceHeard();
        assertThat(service.state(saga)).isEqualTo("RUNNING");

        service.scan();
        assertThat(service.state(saga)).isEqualTo("COMPENSATING");
    }

    private static void passesInSilence(Duration duration) {
        CLOCK.advance(duration);
        service.scan();
    }

    private static Instant now() {
        return CLOCK.instant();
    }
}
