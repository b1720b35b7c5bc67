package io.highwater.payment.credit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.LimitRepair;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.PaymentEntry;
import io.highwater.ledger.PaymentRepair;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.consume.EarlyMessageException;
import io.highwater.payment.credit.persistence.PaymentRetentionConfiguration;
import io.highwater.testing.TestDatabase;
import io.highwater.testing.sql.Statements;
import io.highwater.testing.sql.Trips;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.transaction.support.TransactionOperations;

/// Tests the saga steps on a real database. Replies are read from the outbox.
@Tag("full")
@SpringBootTest(properties = {"highwater.bootstrap-servers=localhost:1", "highwater.payment.keep=30d"})
class PaymentServiceIT {
    static {
        TestDatabase.useForServices();
    }

    @Autowired
    private PaymentService paymentService;

    @Autowired
    private CreditLimitService creditLimits;

    @Autowired
    private CreditRepository credits;

    @Autowired
    private PaymentRepository payments;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionOperations transactions;

    private final UUID saga = UUID.randomUUID();
    private final UUID order = UuidV7.next(Clock.systemUTC());
    private final String user = "user-" + saga;

    @BeforeEach
    void trust() {
        creditLimits.setLimit(user, 1000);
    }

    @Test
    void anAmountIsHeldAndThenTaken() {
        paymentService.authorize(saga, order, user, 600);
        assertCredit(1000, 600, 0);

        paymentService.capture(saga, order);

        assertCredit(1000, 0, 600);
        assertThat(replies()).containsExactly("PaymentAuthorized.v1", "PaymentCaptured.v1");
    }

    @Test
    void theOrderOfANewCustomerTakesNineteenRoundTrips(@Autowired MeterRegistry meters) {
        new Trips(19, 2).assertTakenBy(meters, () -> {
            var id = UUID.randomUUID();
            paymentService.authorize(id, id, "new-" + id, 1); // step, credit, the new credit, the writes, commit
            paymentService.capture(id, id); // step, payment, credit, the writes, commit
        });
    }

    @Test
    void statementsKeepTheirPlans() {
        for (var i = 0; i < 15; i++) {
            var id = UUID.randomUUID();
            paymentService.authorize(id, id, user, 1);
            paymentService.capture(id, id);
        }

        // This thread always gets the same connection. PostgreSQL considers a generic plan after five executions.
        var statements = jdbc.sql("SELECT statement FROM pg_prepared_statements WHERE generic_plans > 0")
                .query(String.class)
                .list();
        assertThat(String.join("\n", statements))
                .contains(
                        "INSERT INTO outbox_event",
                        "INSERT INTO saga_step (saga_id, step, command_id",
                        "excluded.reply",
                        "update customer");
    }

    @Test
    void aWriteThatFailsWithTheCommitIsTranslatedAndLeavesNothing() {
        paymentService.authorize(saga, order, user, 1);
        var second = UUID.randomUUID();

        assertThatThrownBy(() -> paymentService.authorize(second, order, user, 1))
                .isInstanceOf(DataIntegrityViolationException.class);

        assertCredit(1000, 1, 0);
        assertThat(payments.findByOrderId(order)).map(Payment::getId).contains(saga);
    }

    @Test
    void whatWasOnlyReadIsStillLocked() {
        paymentService.authorize(saga, order, user, 600);

        transactions.executeWithoutResult(_ -> {
            assertThat(payments.findByOrderId(order)).isPresent();
            assertThat(credits.findById(user)).isPresent();

            assertThat(Statements.of(() -> paymentService.capture(saga, order)))
                    .filteredOn(sql -> sql.contains(" for no key update"))
                    .hasSize(2);
        });
    }

    @Test
    void eachLaterStepTakesTwoStatementsForEachTable() {
        var other = UUID.randomUUID();
        paymentService.authorize(saga, order, user, 1);
        paymentService.authorize(other, other, user, 1);

        // Tables: step, payment, credit, outbox.
        assertThat(Statements.of(() -> paymentService.capture(saga, order))).hasSize(8);
        assertThat(Statements.of(() -> paymentService.refund(saga, order))).hasSize(8);
        assertThat(Statements.of(() -> paymentService.voidPayment(other, other)))
                .as("and one for the reply of the step that it compensates")
                .hasSize(9);
    }

    @Test
    void aBatchFindsWhatItHasAuthorized() {
        transactions.executeWithoutResult(_ -> {
            paymentService.authorize(saga, order, user, 600);
            paymentService.capture(saga, order);
        });

        assertCredit(1000, 0, 600);
    }

    @Test
    void oldPaymentsAreDeletedIfTheShopWantsThat() {
        var newSaga = UuidV7.next(Clock.systemUTC());
        paymentService.authorize(newSaga, order, user, 600);
        var nextYear = Clock.offset(Clock.systemUTC(), Duration.ofDays(366));
        var old = new PaymentRetentionConfiguration()
                .paymentExpiry(jdbc, nextYear, new PaymentRetentionConfiguration.Settings(Duration.ofDays(365)));

        old.run();
        assertThat(payments.findByOrderId(order)).as("still open").isPresent();

        paymentService.capture(newSaga, order);
        new PaymentRetentionConfiguration()
                .paymentExpiry(jdbc, nextYear, new PaymentRetentionConfiguration.Settings(Duration.ZERO))
                .run();
        new PaymentRetentionConfiguration()
                .paymentExpiry(
                        jdbc, Clock.systemUTC(), new PaymentRetentionConfiguration.Settings(Duration.ofDays(365)))
                .run();
        assertThat(payments.findByOrderId(order)).isPresent();

        old.run();
        assertThat(payments.findByOrderId(order)).isEmpty();
        assertCredit(1000, 0, 600);
    }

    @Test
    void whatTheCreditDoesNotCoverIsDeclined() {
        paymentService.authorize(saga, order, user, 1001);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentDeclined.v1");
        assertThat(lastReply()).contains("CREDIT_EXCEEDED", "1001 cents are needed, 1000 are available");
    }

    @Test
    void aRepeatedCommandIsAnsweredAgainAndActsOnce() {
        paymentService.authorize(saga, order, user, 600);
        paymentService.authorize(saga, order, user, 600);
        paymentService.capture(saga, order);
        paymentService.capture(saga, order);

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
        paymentService.authorize(saga, order, user, 600);
        paymentService.voidPayment(saga, order);
        paymentService.voidPayment(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentAuthorized.v1", "PaymentVoided.v1", "PaymentVoided.v1");
    }

    @Test
    void aVoidThatOvertakesItsAuthorizationBlocksIt() {
        paymentService.voidPayment(saga, order);
        paymentService.authorize(saga, order, user, 600);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentVoided.v1");
    }

    @Test
    void aVoidThatAnEarlierReleaseStoredStillBlocksAndIsAnsweredAgain(@Autowired DataSource database) {
        paymentService.voidPayment(saga, order);
        jdbc.sql("DELETE FROM saga_step WHERE saga_id = ? AND step <> 'undo:authorize'")
                .param(saga)
                .update();
        jdbc.sql("UPDATE saga_step SET step = 'void' WHERE saga_id = ?")
                .param(saga)
                .update();

        new ResourceDatabasePopulator(new ClassPathResource("db/migration/V5__compensations.sql")).execute(database);
        paymentService.authorize(saga, order, user, 600);
        paymentService.voidPayment(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(column("id")).hasSize(2).containsOnly(column("id").getFirst());
    }

    @Test
    void aRepairedVoidBlocksItsAuthorization(@Autowired PaymentRepairService repairs) {
        var voided = logged(new PaymentVoided(saga, order));
        repairs.repair(new PaymentRepair(
                PaymentEntry.State.MISSING,
                new PaymentEntry(order, saga, "", 0, PaymentEntry.State.VOIDED, Instant.now()),
                List.of(voided)));

        paymentService.authorize(saga, order, user, 600);
        paymentService.voidPayment(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(column("id")).containsExactly(voided.id().toString());
    }

    @Test
    void whatIsNotHeldCannotBeTaken() {
        paymentService.authorize(saga, order, user, 600);
        paymentService.voidPayment(saga, order);
        paymentService.capture(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(lastReply()).contains("NOT_AUTHORIZED");
    }

    @Test
    void whatIsTakenCannotBeVoided() {
        paymentService.authorize(saga, order, user, 600);
        paymentService.capture(saga, order);

        assertThatIllegalStateException().isThrownBy(() -> paymentService.voidPayment(saga, order));
        assertCredit(1000, 0, 600);
    }

    @Test
    void whatWasTakenIsPaidBackOnce() {
        paymentService.authorize(saga, order, user, 600);
        paymentService.capture(saga, order);
        paymentService.refund(saga, order);
        paymentService.refund(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(replies()).endsWith("PaymentRefunded.v1", "PaymentRefunded.v1");
    }

    @Test
    void whatWasNotTakenIsNotPaidBack() {
        paymentService.authorize(saga, order, user, 600);
        paymentService.voidPayment(saga, order);

        paymentService.refund(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(lastReply()).contains("NOT_CAPTURED");
    }

    @Test
    void aCommandThatComesEarlyGetsNoReplyUntilItsTurn() {
        assertThatThrownBy(() -> paymentService.capture(saga, order)).isInstanceOf(EarlyMessageException.class);
        assertThatThrownBy(() -> paymentService.refund(saga, order)).isInstanceOf(EarlyMessageException.class);
        paymentService.authorize(saga, order, user, 600);
        assertThatThrownBy(() -> paymentService.refund(saga, order)).isInstanceOf(EarlyMessageException.class);
        assertCredit(1000, 600, 0);

        paymentService.capture(saga, order);
        paymentService.refund(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentAuthorized.v1", "PaymentCaptured.v1", "PaymentRefunded.v1");
    }

    @Test
    void theRefundOfAPaymentThatWasCleanedUpSaysSo() {
        paymentService.refund(saga, UuidV7.next(Clock.offset(Clock.systemUTC(), Duration.ofDays(-31))));

        assertThat(lastReply()).contains("PAYMENT_DELETED", "after 30 days");
    }

    @Test
    void stepsThatWereForgottenAreAnsweredFromThePayment() {
        var first = UUID.randomUUID();
        paymentService.authorize(first, order, user, 600);
        paymentService.capture(first, order);
        paymentService.refund(first, order);

        paymentService.capture(saga, order);
        paymentService.refund(saga, order);

        assertCredit(1000, 0, 0);
        assertThat(replies()).containsExactly("PaymentCaptured.v1", "PaymentRefunded.v1");
    }

    @Test
    void ordersAtTheSameTimeDoNotExceedTheCredit() throws Exception {
        try (var threads = TestDatabase.rivals()) {
            List<Callable<Void>> purchases = IntStream.range(0, 12)
                    .mapToObj(_ -> (Callable<Void>) () -> {
                        paymentService.authorize(UUID.randomUUID(), UUID.randomUUID(), user, 300);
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

        paymentService.authorize(saga, order, stranger, 1_000_000);

        assertThat(credits.findById(stranger).orElseThrow().availableCents()).isZero();
    }

    @Test
    void aLimitThatWasSetAfterTheCheckStaysWhateverTheClocksSay(@Autowired PaymentRepairService repairs) {
        var restored = Map.of(user, creditLimits.setLimit(user, 1000).limitSetAt());
        var lost = new LimitRepair(user, 500_000, restored.get(user).plusSeconds(120));
        creditLimits.setLimit(user, 0);

        assertThat(repairs.repair(lost, restored)).isFalse();
        assertCredit(0, 0, 0);
    }

    @Test
    void aRepairBooksOnceAndItsCommandsAreNotDecidedAgain(@Autowired PaymentRepairService repairs) {
        var replies = List.of(
                logged(new PaymentAuthorized(saga, order, 1500)), logged(new PaymentCaptured(saga, order, 1500)));
        var repair = new PaymentRepair(
                PaymentEntry.State.MISSING,
                new PaymentEntry(order, saga, user, 1500, PaymentEntry.State.CAPTURED, Instant.now()),
                replies);

        assertThat(repairs.repair(repair)).isTrue();
        assertThat(repairs.repair(repair)).isFalse();
        jdbc.sql("DELETE FROM payment WHERE order_id = ?").param(order).update();
        assertThat(repairs.repair(repair)).isTrue();
        paymentService.authorize(saga, order, user, 1500);

        assertCredit(1000, 0, 1500);
        assertThat(column("id")).containsExactly(replies.getFirst().id().toString());

        paymentService.refund(saga, order);
        assertThatThrownBy(() -> repairs.repair(repair)).hasMessage("the payment is REFUNDED by now");
    }

    private static LoggedMessage logged(Object reply) {
        return new LoggedMessage(
                UUID.randomUUID(),
                reply.getClass().getSimpleName() + ".v1",
                "",
                Instant.EPOCH,
                LedgerJson.MAPPER.writeValueAsString(reply));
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
