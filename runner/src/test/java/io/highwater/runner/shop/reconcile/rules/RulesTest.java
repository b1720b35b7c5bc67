package io.highwater.runner.shop.reconcile.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReserveStock;
import io.highwater.contracts.inventory.StockLine;
import io.highwater.contracts.inventory.StockRejected;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.orders.ConfirmOrder;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.contracts.orders.ShipOrder;
import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.CapturePayment;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentVoided;
import io.highwater.contracts.payments.VoidPayment;
import io.highwater.ledger.Entry;
import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.OrderEntry;
import io.highwater.ledger.OrderEntry.Status;
import io.highwater.ledger.PaymentEntry;
import io.highwater.ledger.ReservationEntry;
import io.highwater.ledger.ReservationRepair;
import io.highwater.ledger.SagaEntry;
import io.highwater.ledger.SetTimes;
import io.highwater.ledger.StockEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RulesTest {
    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
    private static final UUID ORDER = new UUID(NOW.minus(Duration.ofDays(40)).toEpochMilli() << 16, 1);
    private static final UUID SAGA = new UUID(1, 1);
    private static final Map<String, Integer> BOOK = Map.of("book", 1);

    private final List<LogRecord> log = new ArrayList<>();
    private final Map<LedgerType<?, ?>, Entry> entries = new HashMap<>();
    private final List<Evidence> moments = new ArrayList<>();
    private Rules rules = new Rules(NOW.minusSeconds(120), Map.of());

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHealthyOrderIsNoFindingWhateverPartOfItsMessagesTheLogHas(boolean isShipped) {
        reserveAndAuthorize();
        if (isShipped) {
            ship();
        } else {
            compensate();
        }
        var random = new Random(1);

        for (var moment : moments) {
            for (int trial = 0; trial < 200; trial++) {
                var part = moment.records().stream()
                        .filter(_ -> random.nextInt(4) > 0)
                        .toList();
                assertThat(rules.check(new Evidence(moment.subject(), part, List.of(), List.of(), moment.entries())))
                        .as("%s of %s", part, moment.entries())
                        .isEmpty();
            }
        }
    }

    @Test
    void aSecondDecisionDoesNotCount() {
        reserveAndAuthorize();
        ship();
        write(new StockRejected(SAGA, ORDER, "book", 1, 0), ReserveStock.class);
        reservation(ReservationEntry.State.REJECTED);

        var repair = (ReservationRepair) findings().getFirst().repair().orElseThrow();

        assertThat(repair.describe()).isEqualTo("change the reservation of {book=1} from REJECTED to SHIPPED");
        assertThat(repair.replies()).extracting(LoggedMessage::type).containsExactly("StockReserved.v1");
    }

    @Test
    void aShipmentThatInventoryHasNotReadIsTakenOffAnyCount() {
        reserveAndAuthorize();
        ship();
        reservation(ReservationEntry.State.RESERVED);
        log.replaceAll(record -> new LogRecord(record.message(), true, false));
        rules = new Rules(NOW.plusSeconds(1), Map.of());

        assertThat(findings().getFirst().expectedSetAt()).isEqualTo(Map.of("book", SetTimes.ANY));
    }

    @Test
    void ofTwoSagasTheAnsweredOneCountsWhateverTheirIdsSay() {
        reserveAndAuthorize();
        var fromAClockThatIsBehind = new ReserveStock(new UUID(0, 1), ORDER, List.of(new StockLine("book", 1)));
        var payload = LedgerJson.MAPPER.writeValueAsString(fromAClockThatIsBehind);
        log.add(new LogRecord(new LoggedMessage(new UUID(2, 2), "ReserveStock.v1", "", NOW, payload), false, false));

        assertThat(findings()).isEmpty();
    }

    @Test
    void aRefundIsNeverTakenBack() {
        reserveAndAuthorize();
        ship();
        payment(PaymentEntry.State.REFUNDED);

        assertOnlyForOperator("the payment is REFUNDED, but the order is SHIPPED");
    }

    @Test
    void aHoldThatTheSagaDidNotKnowIsVoidedButNotOneThatAnOperatorHasSkipped() {
        reserveAndAuthorize();
        compensate();
        payment(PaymentEntry.State.AUTHORIZED);

        log.removeIf(record -> record.message().is(PaymentVoided.class));
        assertOnlyForOperator("the payment is AUTHORIZED, but the order is REJECTED");

        log.removeIf(record -> record.message().is(VoidPayment.class));
        assertThat(repairs()).containsExactly("change the payment of 1999 cents from AUTHORIZED to VOIDED");
    }

    @Test
    void anOrderThatWasShippedAfterItsRejectionIsForAnOperator() {
        reserveAndAuthorize();
        compensate();
        ship();

        assertOnlyForOperator("the log has rejected it before");
    }

    @Test
    void aRejectionThatWasWithdrawnIsNoFindingWhenOnlyItIsLeftInTheLog() {
        reserveAndAuthorize();
        ship();
        log.clear();
        write(new OrderRejected(ORDER, "ann", "TIMED_OUT", "", NOW), RejectOrder.class);

        assertThat(findings()).isEmpty();
    }

    @Test
    void withoutTheLogAMissingRowIsAFindingUnlessTheCleanUpExplainsIt() {
        reserveAndAuthorize();
        ship();
        log.clear();
        entries.remove(LedgerType.PAYMENTS);
        assertOnlyForOperator("the payment is MISSING, but the order is SHIPPED");

        rules = new Rules(Instant.EPOCH, Map.of(LedgerType.PAYMENTS, NOW.minus(Duration.ofDays(30))));
        assertThat(findings()).isEmpty();
    }

    @Test
    void theNewReturnOfAnOldOrderIsNotCleanedUp() {
        reserveAndAuthorize();
        ship();
        log.clear();
        order(Status.RETURNING);
        write(new ReturnRequested(ORDER, "ann", "", NOW), Void.class);
        readAll();
        rules = new Rules(Instant.EPOCH, Map.of(LedgerType.RETURN_SAGAS, NOW.minus(Duration.ofDays(30))));

        assertThat(repairs()).containsExactly("start the saga");
    }

    @Test
    void aSagaThatStandsStillIsRetriedUnlessAnOperatorHasIt() {
        reserveAndAuthorize();
        rules = new Rules(NOW.plusSeconds(1), Map.of());
        assertThat(repairs()).containsExactly("send the saga's command again");

        entries.put(LedgerType.ORDER_SAGAS, new SagaEntry(ORDER, SAGA, "SUSPENDED", "a", false, Set.of(SAGA)));
        assertOnlyForOperator("stands still in PENDING");
    }

    @Test
    void anErasedSagaIsNeitherRebuiltNorMissed() {
        reserveAndAuthorize();
        compensate(); // An erased entry does not say that its saga has failed.
        end(SagaEntry.ERASED);
        assertThat(findings()).isEmpty();

        log.clear();
        assertThat(findings()).as("once its messages have expired").isEmpty();
    }

    @Test
    void aCountIsLostOnlyIfTheItemHasNoLaterOne() {
        assertThat(ofItem(new StockEntry("book", 5, Instant.EPOCH, 0, 2, 0, 2)))
                .containsExactly("its last count is lost");
        assertThat(ofItem(new StockEntry("book", 8, Instant.EPOCH, 0, 2, 0, 2))).isEmpty();
        assertThat(ofItem(new StockEntry("book", 5, NOW.plusSeconds(1), 0, 2, 0, 2)))
                .isEmpty();
    }

    @Test
    void totalsAreTheSumsOfTheirOrders() {
        assertThat(ofItem(new StockEntry("book", 5, NOW, 3, 2, 1, 2)))
                .containsExactly("3 pieces are reserved, but the orders add up to 1");
    }

    private Stream<String> ofItem(StockEntry stock) {
        var item = new Subject(Subject.Kind.ITEM, "book");
        return rules
                .check(new Evidence(
                        item,
                        List.of(),
                        List.of(),
                        List.of(new Setting(SAGA, 0, NOW, Optional.empty(), 10)),
                        Map.of(LedgerType.STOCK, stock)))
                .stream()
                .map(Finding::reason);
    }

    private void reserveAndAuthorize() {
        order(Status.PENDING);
        write(new OrderPlaced(ORDER, "ann", List.of(new OrderLine("book", 1, 1999)), 1999, NOW), Void.class);
        command(new ReserveStock(SAGA, ORDER, List.of(new StockLine("book", 1))), false);
        reservation(ReservationEntry.State.RESERVED);
        write(new StockReserved(SAGA, ORDER), ReserveStock.class);
        command(new AuthorizePayment(SAGA, ORDER, "ann", 1999), false);
        payment(PaymentEntry.State.AUTHORIZED);
        write(new PaymentAuthorized(SAGA, ORDER, 1999), AuthorizePayment.class);
    }

    private void ship() {
        command(new CapturePayment(SAGA, ORDER), false);
        payment(PaymentEntry.State.CAPTURED);
        write(new PaymentCaptured(SAGA, ORDER, 1999), CapturePayment.class);
        command(new ConfirmOrder(SAGA, ORDER), false);
        order(Status.CONFIRMED);
        write(new OrderConfirmed(ORDER, "ann", 1999, NOW), ConfirmOrder.class);
        command(new ShipOrder(SAGA, ORDER), false);
        order(Status.SHIPPED);
        write(new OrderShipped(ORDER, "ann", "T", NOW), ShipOrder.class);
        reservation(ReservationEntry.State.SHIPPED);
        end("COMPLETED");
    }

    private void compensate() {
        command(new VoidPayment(SAGA, ORDER), true);
        payment(PaymentEntry.State.VOIDED);
        write(new PaymentVoided(SAGA, ORDER), VoidPayment.class);
        command(new ReleaseStock(SAGA, ORDER), true);
        reservation(ReservationEntry.State.RELEASED);
        write(new StockReleased(SAGA, ORDER), ReleaseStock.class);
        command(new RejectOrder(SAGA, ORDER, "CANCELLED", ""), true);
        order(Status.REJECTED);
        write(new OrderRejected(ORDER, "ann", "CANCELLED", "", NOW), RejectOrder.class);
        end("REJECTED");
    }

    private void command(Object command, boolean failed) {
        readAll();
        entries.put(
                LedgerType.ORDER_SAGAS,
                new SagaEntry(
                        ORDER,
                        SAGA,
                        failed ? "COMPENSATING" : "RUNNING",
                        "a",
                        failed,
                        Set.of(idOf(command.getClass()))));
        write(command, Void.class);
    }

    private void end(String state) {
        readAll();
        entries.put(LedgerType.ORDER_SAGAS, new SagaEntry(ORDER, SAGA, state, "", state.equals("REJECTED"), Set.of()));
        moments.add(evidence());
    }

    private void readAll() {
        log.replaceAll(record -> new LogRecord(record.message(), true, true));
    }

    private void write(Object message, Class<?> cause) {
        var type = message.getClass();
        var payload = LedgerJson.MAPPER.writeValueAsString(message);
        log.add(new LogRecord(
                new LoggedMessage(
                        idOf(type), type.getSimpleName() + ".v1", idOf(cause).toString(), NOW, payload),
                false,
                false));
        moments.add(evidence());
    }

    private static UUID idOf(Class<?> type) {
        return new UUID(0, type.getName().hashCode());
    }

    private void order(Status status) {
        entries.put(LedgerType.ORDERS, new OrderEntry(ORDER, "ann", status, 1999, BOOK, false, NOW));
    }

    private void payment(PaymentEntry.State state) {
        entries.put(LedgerType.PAYMENTS, new PaymentEntry(ORDER, SAGA, "ann", 1999, state, NOW));
    }

    private void reservation(ReservationEntry.State state) {
        entries.put(LedgerType.RESERVATIONS, new ReservationEntry(ORDER, SAGA, BOOK, state, NOW));
    }

    private Evidence evidence() {
        return new Evidence(
                new Subject(Subject.Kind.ORDER, ORDER.toString()),
                List.copyOf(log),
                List.of(),
                List.of(),
                Map.copyOf(entries));
    }

    private List<Finding> findings() {
        return rules.check(evidence());
    }

    private Stream<String> repairs() {
        return findings().stream().map(finding -> finding.repair().orElseThrow().describe());
    }

    private void assertOnlyForOperator(String reason) {
        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.reason()).contains(reason);
            assertThat(finding.repair()).isEmpty();
        });
    }
}
