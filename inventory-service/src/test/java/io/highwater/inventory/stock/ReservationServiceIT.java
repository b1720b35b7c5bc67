package io.highwater.inventory.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.inventory.StockReserved;
import io.highwater.inventory.stock.persistence.ReservationRetentionConfiguration;
import io.highwater.ledger.CountRepair;
import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.LoggedMessage;
import io.highwater.ledger.ReservationEntry;
import io.highwater.ledger.ReservationRepair;
import io.highwater.ledger.SetTimes;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.consume.EarlyMessageException;
import io.highwater.outbox.internal.transaction.CommitCheck;
import io.highwater.testing.TestDatabase;
import io.highwater.testing.sql.Statements;
import io.highwater.testing.sql.Trips;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.transaction.support.TransactionOperations;

/// Tests the saga steps on a real database. Replies are read from the outbox.
@Tag("full")
@SpringBootTest(properties = {"highwater.bootstrap-servers=localhost:1", "highwater.inventory.keep=30d"})
class ReservationServiceIT {
    static {
        TestDatabase.useForServices();
    }

    @Autowired
    private ReservationService reservationService;

    @Autowired
    private StockCountService stockCounts;

    @Autowired
    private StockRepository stocks;

    @Autowired
    private ReservationRepository reservations;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionOperations transactions;

    private final UUID saga = UUID.randomUUID();
    private final UUID order = UuidV7.next(Clock.systemUTC());
    private final String sku = "item-" + saga;

    @BeforeEach
    void stockUp() {
        stockCounts.count(sku, 10);
    }

    @Test
    void stockIsSetAside() {
        reservationService.reserve(saga, order, demand(3));

        assertStock(10, 3, 0);
        assertThat(replies()).containsExactly("StockReserved.v1");
    }

    @Test
    void anOrderTakesSixteenRoundTrips(@Autowired MeterRegistry meters) {
        stockCounts.count(sku, 1000);

        new Trips(16, 2).assertTakenBy(meters, () -> {
            var id = UUID.randomUUID();
            reservationService.reserve(id, id, demand(1)); // step, stock, the writes, commit
            reservationService.ship(id); // reservation, its lines, stock, the writes, commit
        });
    }

    /// Fails more commits than the pool has connections.
    @Test
    void aCommitThatIsRefusedGivesTheConnectionOfJpaBack(@Autowired JdbcClient sql, @Autowired DataSource database) {
        for (var i = 0; i < 10; i++) {
            assertThatThrownBy(() -> transactions.executeWithoutResult(_ -> {
                        assertThatThrownBy(() -> sql.sql("SELECT 1 / 0").query().singleValue())
                                .hasMessageContaining("zero");
                        new CommitCheck(database).register();
                    }))
                    .hasMessageContaining("exception was caught");
        }
    }

    @Test
    void eachLaterStepTakesTwoStatementsForEachTableAtMost() {
        var other = UUID.randomUUID();
        reservationService.reserve(saga, order, demand(1));
        reservationService.reserve(other, other, demand(1));

        // Tables: reservation, its lines, stock, outbox; for a saga command, also the step.
        assertThat(Statements.of(() -> reservationService.ship(order))).hasSize(6);
        assertThat(Statements.of(() -> reservationService.restock(saga, order))).hasSize(9);
        assertThat(Statements.of(() -> reservationService.release(other, other)))
                .as("and one for the reply of the step that it compensates")
                .hasSize(10);
    }

    @Test
    void aBatchFindsWhatItHasReserved() {
        transactions.executeWithoutResult(_ -> {
            reservationService.reserve(saga, order, demand(3));
            reservationService.ship(order);
        });

        assertStock(7, 0, 3);
    }

    @Test
    void oldReservationsAreDeletedIfTheShopWantsThat() {
        var newSaga = UuidV7.next(Clock.systemUTC());
        reservationService.reserve(newSaga, order, demand(3));
        var nextYear = Clock.offset(Clock.systemUTC(), Duration.ofDays(366));
        var old = new ReservationRetentionConfiguration()
                .reservationExpiry(
                        jdbc, nextYear, new ReservationRetentionConfiguration.Settings(Duration.ofDays(365)));

        old.run();
        assertThat(reservations.findByOrderId(order)).as("still open").isPresent();

        reservationService.release(newSaga, order);
        new ReservationRetentionConfiguration()
                .reservationExpiry(jdbc, nextYear, new ReservationRetentionConfiguration.Settings(Duration.ZERO))
                .run();
        assertThat(reservations.findByOrderId(order)).isPresent();

        old.run();
        assertThat(reservations.findByOrderId(order)).isEmpty();
        assertStock(10, 0, 0);
    }

    @Test
    void allLinesOrNone() {
        reservationService.reserve(saga, order, new ReservationRequest(Map.of(sku, 3, "unicorn", 1)));

        assertStock(10, 0, 0);
        assertThat(replies()).containsExactly("StockRejected.v1");
    }

    @Test
    void aRepeatedCommandIsAnsweredAgainWithTheSameReply() {
        reservationService.reserve(saga, order, demand(3));
        reservationService.reserve(saga, order, demand(3));

        assertThat(stock().reserved()).isEqualTo(3);
        assertThat(replies()).containsExactly("StockReserved.v1", "StockReserved.v1");
        assertThat(jdbc.sql("SELECT count(DISTINCT id || payload) FROM outbox_event WHERE message_key = :saga")
                        .param("saga", saga.toString())
                        .query(Integer.class)
                        .single())
                .isEqualTo(1);
    }

    @Test
    void aReleaseGivesEverythingBackOnce() {
        reservationService.reserve(saga, order, demand(3));
        reservationService.release(saga, order);
        reservationService.release(saga, order);

        assertStock(10, 0, 0);
        assertThat(replies()).containsExactly("StockReserved.v1", "StockReleased.v1", "StockReleased.v1");
    }

    @Test
    void aReleaseThatOvertakesItsReservationBlocksIt() {
        reservationService.release(saga, order);
        reservationService.reserve(saga, order, demand(3));

        assertThat(stock().reserved()).isZero();
        assertThat(replies()).containsExactly("StockReleased.v1");
    }

    @Test
    void aReleaseThatAnEarlierVersionStoredStillBlocks(@Autowired DataSource database) {
        reservationService.release(saga, order);
        jdbc.sql("DELETE FROM saga_step WHERE saga_id = ? AND step <> 'undo:reserve'")
                .param(saga)
                .update();
        jdbc.sql("UPDATE saga_step SET step = 'release' WHERE saga_id = ?")
                .param(saga)
                .update();

        new ResourceDatabasePopulator(new ClassPathResource("db/migration/V5__compensations.sql")).execute(database);
        reservationService.reserve(saga, order, demand(3));

        assertThat(stock().reserved()).isZero();
        assertThat(jdbc.sql("SELECT step FROM saga_step WHERE saga_id = ?")
                        .param(saga)
                        .query(String.class)
                        .list())
                .contains("reserve", "undo:reserve");
    }

    @Test
    void aRejectedReservationHasNothingToRelease() {
        reservationService.reserve(saga, order, demand(11));
        reservationService.release(saga, order);

        assertStock(10, 0, 0);
        assertThat(replies()).containsExactly("StockRejected.v1", "StockReleased.v1");
    }

    @Test
    void aShippedOrderLeavesTheWarehouseOnce() {
        reservationService.reserve(saga, order, demand(3));
        reservationService.ship(order);
        reservationService.ship(order);

        assertStock(7, 0, 3);
    }

    @Test
    void aReturnedOrderCanBeSoldAgainOnce() {
        reservationService.reserve(saga, order, demand(3));
        reservationService.ship(order);
        var returning = UUID.randomUUID();

        reservationService.restock(returning, order);
        reservationService.restock(returning, order);

        assertStock(10, 0, 0);
        assertThat(repliesTo(returning)).containsExactly("StockReturned.v1", "StockReturned.v1");
    }

    @Test
    void aReturnMayOvertakeTheNewsOfTheShipping() {
        reservationService.reserve(saga, order, demand(3));

        reservationService.restock(UUID.randomUUID(), order);
        reservationService.ship(order);

        assertStock(10, 0, 0);
    }

    @Test
    void aShipmentOrAReturnThatOvertakesItsReservationIsTriedAgain() {
        assertThatThrownBy(() -> reservationService.ship(order)).isInstanceOf(EarlyMessageException.class);
        assertThatThrownBy(() -> reservationService.restock(saga, order)).isInstanceOf(EarlyMessageException.class);

        assertThat(replies()).isEmpty();
    }

    @Test
    void theReturnOfAReservationThatWasCleanedUpSaysSo() {
        var old = UuidV7.next(Clock.offset(Clock.systemUTC(), Duration.ofDays(-31)));

        reservationService.ship(old);

        assertThatIllegalStateException()
                .isThrownBy(() -> reservationService.restock(saga, old))
                .withMessageContaining("deleted after 30 days");
    }

    @Test
    void onlyWhatLeftCanComeBack() {
        reservationService.reserve(saga, order, demand(3));
        reservationService.release(saga, order);

        assertThatIllegalStateException().isThrownBy(() -> reservationService.restock(UUID.randomUUID(), order));
        assertStock(10, 0, 0);
    }

    @Test
    void whatIsShippedCannotBeReleased() {
        reservationService.reserve(saga, order, demand(3));
        reservationService.ship(order);

        assertThatIllegalStateException().isThrownBy(() -> reservationService.release(saga, order));
        assertStock(7, 0, 3);
    }

    @Test
    void theLastPieceGoesToOneOfManyWhoWantIt() throws Exception {
        stockCounts.count(sku, 1);

        try (var threads = TestDatabase.rivals()) {
            List<Callable<String>> wishes = IntStream.range(0, 12)
                    .mapToObj(_ -> (Callable<String>) () -> {
                        var rival = UUID.randomUUID();
                        reservationService.reserve(rival, UUID.randomUUID(), demand(1));
                        return repliesTo(rival).getFirst();
                    })
                    .toList();
            var replies = threads.invokeAll(wishes).stream()
                    .map(reply -> reply.resultNow())
                    .toList();
            assertThat(replies).containsOnlyOnce("StockReserved.v1").contains("StockRejected.v1");
        }
        assertStock(1, 1, 0);
    }

    @Test
    void ordersThatNameItemsInAnotherOrderDoNotBlockEachOther() throws Exception {
        var other = "other-" + sku;
        stockCounts.count(sku, 1000);
        stockCounts.count(other, 1000);

        try (var threads = TestDatabase.rivals()) {
            List<Callable<String>> wishes = IntStream.range(0, 40)
                    .mapToObj(i -> (Callable<String>) () -> {
                        var rival = UUID.randomUUID();
                        var first = i % 2 == 0 ? sku : other;
                        var second = i % 2 == 0 ? other : sku;
                        reservationService.reserve(
                                rival, UUID.randomUUID(), new ReservationRequest(Map.of(first, 1, second, 1)));
                        return repliesTo(rival).getFirst();
                    })
                    .toList();
            assertThat(threads.invokeAll(wishes).stream().map(reply -> reply.resultNow()))
                    .containsOnly("StockReserved.v1");
        }
        assertThat(stock().reserved()).isEqualTo(40);
    }

    @Test
    void ordersThatNameTheirItemsInAnotherOrderDoNotBlockEachOther() throws Exception {
        var other = "other-" + sku;
        stockCounts.count(sku, 1000);
        stockCounts.count(other, 1000);

        try (var threads = TestDatabase.rivals()) {
            List<Callable<Object>> orders = IntStream.range(0, 24)
                    .mapToObj(i -> i % 2 == 0 ? reserveAndShip(sku, other) : reserveAndShip(other, sku))
                    .map(Executors::callable)
                    .toList();

            for (var done : threads.invokeAll(orders)) {
                done.get();
            }
        }
        assertStock(976, 0, 24);
    }

    private Runnable reserveAndShip(String first, String second) {
        var id = UUID.randomUUID();
        var quantities = new LinkedHashMap<>(Map.of(first, 1));
        quantities.put(second, 1);
        return () -> {
            reservationService.reserve(id, id, new ReservationRequest(quantities));
            reservationService.ship(id);
        };
    }

    @Test
    void aCountBelowWhatIsReservedIsRefused() {
        reservationService.reserve(saga, order, demand(3));

        assertThat(stockCounts.count(sku, 2)).isEqualTo(new StockCountService.Result.BelowReserved(3));
        assertThat(stock().onHand()).isEqualTo(10);
    }

    @Test
    void everyChangeIsAnnounced() {
        reservationService.reserve(saga, order, demand(3));
        reservationService.release(saga, order);

        assertThat(jdbc.sql("SELECT payload::json->>'reserved' FROM outbox_event WHERE topic = 'inventory_events'"
                                + " AND message_key = :sku ORDER BY created_at")
                        .param("sku", sku)
                        .query(String.class)
                        .list())
                .containsExactly("0", "3", "0");
    }

    @Test
    void aLostShipmentThatDoesNotFitWaitsForACountAndLeavesItAsItIs(@Autowired StockRepairService repairs) {
        var shipped =
                new ReservationEntry(order, saga, Map.of(sku, 12), ReservationEntry.State.SHIPPED, stock().countedAt());
        var repair = new ReservationRepair(
                ReservationEntry.State.MISSING, shipped, List.of(logged(new StockReserved(saga, order))));
        assertThatThrownBy(() -> repairs.repair(repair, Map.of())).hasMessageContaining("oversold by 2");

        stockCounts.count(sku, 4);

        assertThat(repairs.repair(repair, Map.of())).isTrue();
        assertThat(repairs.repair(repair, Map.of())).isFalse();
        assertThat(repairs.repair(new CountRepair(sku, 99, shipped.changedAt()), Map.of()))
                .isFalse();
        assertStock(4, 0, 12);
    }

    @Test
    void repairsGoByTheCountThatTheyExpectAndNotByItsTime(@Autowired StockRepairService repairs) {
        jdbc.sql("UPDATE item SET counted_at = now() + '1 hour' WHERE sku = ?")
                .param(sku)
                .update();
        var restored = Map.of(sku, stock().countedAt());
        var future = stock().countedAt().plus(Duration.ofDays(1));

        repairs.repair(lostShipment(Instant.EPOCH), restored);
        assertStock(7, 0, 3);

        stockCounts.count(sku, 4);
        assertThat(stock().countedAt()).isAfter(restored.get(sku));

        assertThat(repairs.repair(new CountRepair(sku, 99, future), restored)).isFalse();
        repairs.repair(lostShipment(future), restored);
        assertStock(4, 0, 6);

        repairs.repair(lostShipment(Instant.EPOCH), Map.of(sku, SetTimes.ANY));
        assertStock(1, 0, 9);
    }

    private ReservationRepair lostShipment(Instant at) {
        var shipped = new ReservationEntry(
                UUID.randomUUID(), UUID.randomUUID(), Map.of(sku, 3), ReservationEntry.State.SHIPPED, at);
        return new ReservationRepair(ReservationEntry.State.MISSING, shipped, List.of());
    }

    private static LoggedMessage logged(Object reply) {
        return new LoggedMessage(
                UUID.randomUUID(),
                reply.getClass().getSimpleName() + ".v1",
                "",
                Instant.EPOCH,
                LedgerJson.MAPPER.writeValueAsString(reply));
    }

    private ReservationRequest demand(int quantity) {
        return new ReservationRequest(Map.of(sku, quantity));
    }

    private Stock stock() {
        return stocks.findById(sku).orElseThrow();
    }

    private void assertStock(int onHand, int reserved, long shipped) {
        var stock = stock();
        assertThat(List.<Number>of(stock.onHand(), stock.reserved(), stock.shipped()))
                .as("pieces on hand, reserved and shipped")
                .isEqualTo(List.<Number>of(onHand, reserved, shipped));
    }

    private List<String> replies() {
        return repliesTo(saga);
    }

    private List<String> repliesTo(UUID someSaga) {
        return jdbc.sql("SELECT type FROM outbox_event WHERE topic = 'saga_replies' AND message_key = :saga"
                        + " ORDER BY created_at")
                .param("saga", someSaga.toString())
                .query(String.class)
                .list();
    }
}
