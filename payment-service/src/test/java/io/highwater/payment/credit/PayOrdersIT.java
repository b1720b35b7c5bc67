package io.highwater.payment.credit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.highwater.outbox.BatchWriter;
import io.highwater.outbox.UuidV7;
import io.highwater.payment.credit.persistence.OldPayments;
import io.highwater.testing.TestDatabase;
import io.highwater.testing.sql.Statements;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// The saga's steps on a real database. Replies are what lies in the outbox.
@SpringBootTest(properties = "highwater.bootstrap-servers=localhost:1")
class PayOrdersIT {
    static {
        TestDatabase.useForServices();
    }

    @Autowired
    private PayOrders orders;

    @Autowired
    private SetLimit setLimit;

    @Autowired
    private Credits credits;

    @Autowired
    private Payments payments;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionOperations transactions;

    private final UUID saga = UUID.randomUUID();
    private final UUID order = UUID.randomUUID();
    private final String user = "user-" + saga;

    @BeforeEach
    void trust() {
        setLimit.handle(user, 1000);
    }

    @Test
    void anAmountIsHeldAndThenTaken() {
        orders.authorize(saga, order, user, 600);
        assertCredit(1000, 600, 0);

        orders.capture(saga, order);

        assertCredit(1000, 0, 600);
        assertThat(replies()).containsExactly("PaymentAuthorized.v1", "PaymentCaptured.v1");
    }

    @Test
    void ordersOfABatchShareTheirStatements() {
        var statements = Statements.of(() -> transactions.executeWithoutResult(_ -> BatchWriter.together(() ->
                IntStream.range(0, 5).forEach(_ -> orders.authorize(UUID.randomUUID(), UUID.randomUUID(), user, 1)))));

        assertThat(statements).hasSize(3 * 5 + 4);
    }

    @Test
    void eachLaterStepTakesTwoStatementsForEachTable() {
        var other = UUID.randomUUID();
        orders.authorize(saga, order, user, 1);
        orders.authorize(other, other, user, 1);

        // step, payment, credit, outbox
        assertThat(Statements.of(() -> orders.capture(saga, order))).hasSize(8);
        assertThat(Statements.of(() -> orders.refund(saga, order))).hasSize(8);
        assertThat(Statements.of(() -> orders.cancel(other, other))).hasSize(8);
    }

    @Test
    void aBatchFindsWhatItHasAuthorized() {
        transactions.executeWithoutResult(_ -> {
            orders.authorize(saga, order, user, 600);
            orders.capture(saga, order);
        });

        assertCredit(1000, 0, 600);
    }

    @Test
    void oldPaymentsAreDeletedIfTheShopWantsThat() {
        var newSaga = UuidV7.next(Clock.systemUTC());
        orders.authorize(newSaga, order, user, 600);
        var nextYear = Clock.offset(Clock.systemUTC(), Duration.ofDays(366));
        var old = new OldPayments().paymentExpiry(jdbc, nextYear, new OldPayments.Settings(Duration.ofDays(365)));

        old.run();
        assertThat(payments.findByOrderId(order)).as("still open").isPresent();

        orders.capture(newSaga, order);
        new OldPayments()
                .paymentExpiry(jdbc, nextYear, new OldPayments.Settings(Duration.ZERO))
                .run();
        new OldPayments()
                .paymentExpiry(jdbc, Clock.systemUTC(), new OldPayments.Settings(Duration.ofDays(365)))
                .run();
        assertThat(payments.findByOrderId(order)).isPresent();

        old.run();
        assertThat(payments.findByOrderId(order)).isEmpty();
        assertCredit(1000, 0, 600);
    }

    @Test
    void whatTheCreditDoesNotCoverIsDeclined() {
        orders.authorize(saga, order, user, 1001);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentDeclined.v1");
        assertThat(lastReply()).contains("CREDIT_EXCEEDED", "1001 cents are needed, 1000 are available");
    }

    @Test
    void aRepeatedCommandIsAnsweredAgainAndActsOnce() {
        orders.authorize(saga, order, user, 600);
        orders.authorize(saga, order, user, 600);
        orders.capture(saga, order);
        orders.capture(saga, order);

        assertCredit(1000, 0, 600);
        assertThat(replies())
                .containsExactly(
                        "PaymentAuthorized.v1", "PaymentAuthorized.v1", "PaymentCaptured.v1", "PaymentCaptured.v1");
        assertThat(jdbc.sql("SELECT count(DISTINCT id) FROM outbox_event WHERE message_key = :saga")
                        .param("saga", saga.toString())
                        .query(Integer.class)
                        .single())
                .isEqualTo(2);
    }

    @Test
    void aVoidLetsTheHeldAmountGoOnce() {
        orders.authorize(saga, order, user, 600);
        orders.cancel(saga, order);
        orders.cancel(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentAuthorized.v1", "PaymentVoided.v1", "PaymentVoided.v1");
    }

    @Test
    void aVoidThatOvertakesItsAuthorizationBlocksIt() {
        orders.cancel(saga, order);
        orders.authorize(saga, order, user, 600);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentVoided.v1", "PaymentDeclined.v1");
        assertThat(lastReply()).contains("CANCELLED");
    }

    @Test
    void whatIsNotHeldCannotBeTaken() {
        orders.authorize(saga, order, user, 600);
        orders.cancel(saga, order);
        orders.capture(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(lastReply()).contains("NOT_AUTHORIZED");
    }

    @Test
    void whatIsTakenCannotBeVoided() {
        orders.authorize(saga, order, user, 600);
        orders.capture(saga, order);

        assertThatIllegalStateException().isThrownBy(() -> orders.cancel(saga, order));
        assertCredit(1000, 0, 600);
    }

    @Test
    void whatWasTakenIsPaidBackOnce() {
        orders.authorize(saga, order, user, 600);
        orders.capture(saga, order);
        orders.refund(saga, order);
        orders.refund(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(replies()).endsWith("PaymentRefunded.v1", "PaymentRefunded.v1");
    }

    @Test
    void whatWasNotTakenIsNotPaidBack() {
        orders.authorize(saga, order, user, 600);
        orders.refund(saga, order);

        assertCredit(1000, 600, 0);
        assertThat(lastReply()).contains("NOT_CAPTURED");
    }

    @Test
    void ordersAtTheSameTimeDoNotExceedTheCredit() throws Exception {
        try (var threads = TestDatabase.rivals()) {
            List<Callable<Void>> purchases = IntStream.range(0, 12)
                    .mapToObj(_ -> (Callable<Void>) () -> {
                        orders.authorize(UUID.randomUUID(), UUID.randomUUID(), user, 300);
                        return null;
                    })
                    .toList();
            threads.invokeAll(purchases).forEach(purchase -> purchase.resultNow());
        }

        assertCredit(1000, 900, 0);
    }

    @Test
    void aStrangerGetsTheDefaultCredit() {
        var stranger = "stranger-" + saga;

        orders.authorize(saga, order, stranger, 1_000_000);

        assertThat(credits.findById(stranger).orElseThrow().availableCents()).isZero();
    }

    private Credit credit() {
        return credits.findById(user).orElseThrow();
    }

    private void assertCredit(long limit, long authorized, long captured) {
        var credit = credit();
        assertThat(List.of(credit.limitCents(), credit.authorizedCents(), credit.capturedCents()))
                .as("cents of the limit, held and taken")
                .containsExactly(limit, authorized, captured);
    }

    private List<String> replies() {
        return column("type");
    }

    private String lastReply() {
        return column("payload").getLast();
    }

    private List<String> column(String name) {
        return jdbc.sql("SELECT " + name + " FROM outbox_event WHERE topic = 'saga_replies' AND message_key = :saga"
                        + " ORDER BY created_at")
                .param("saga", saga.toString())
                .query(String.class)
                .list();
    }
}
