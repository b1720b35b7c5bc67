package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.kafka.internal.Backlog;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.shop.reconcile.Reconciler;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Restores the databases of the secured platform from dumps taken during a series of orders, and verifies the repair
/// with SQL. `-Drestore.seed=N` generates other orders.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final List<String> USERS = List.of("ann", "ben", "cem", "dora");
    private static final List<String> SKUS = List.of("book", "vase", "clock");
    private static final Random RANDOM = new Random(Long.getLong("restore.seed", 1));

    /// Maps each query to its database. Voiding a declined payment changes no row, so that step is not repaired.
    private static final Map<String, String> BOOKS = Map.of(
            "SELECT * FROM orders JOIN order_line ON order_id = id", "orders",
            "SELECT order_id, status, changed_at, event_id, rank() OVER (PARTITION BY order_id ORDER BY seq) FROM order_history",
                    "orders",
            "SELECT sku, on_hand, reserved, shipped FROM item", "inventory",
            "SELECT saga_id, order_id, state, sku, quantity FROM reservation LEFT JOIN reservation_line USING (saga_id)",
                    "inventory",
            "SELECT user_id, limit_cents, authorized_cents, captured_cents FROM customer", "payments",
            "SELECT saga_id, order_id, user_id, amount_cents, state FROM payment", "payments",
            "SELECT saga_id, step, reply_id, reply FROM saga_step WHERE step <> 'undo:authorize' AND step NOT LIKE 'try:%'",
                    "payments",
            "SELECT saga_id, type, business_key, status, reason, data, state -> 'steps' FROM saga_instance", "sagas");

    private static final Platform PLATFORM = Platform.secured();
    private static final Map<String, Dump> DUMPS = new HashMap<>();

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeAll
    static void aDayOfOrders() throws Exception {
        PLATFORM.rows(
                "orders",
                "INSERT INTO price VALUES ('vase', 4999), ('clock', 999) ON CONFLICT DO NOTHING RETURNING sku");
        var shop = Shop.of(PLATFORM);
        supply(shop, 1);
        // Simulate rows written by an instance whose clock is an hour ahead.
        PLATFORM.rows("inventory", "UPDATE item SET counted_at = now() + '1 hour' RETURNING sku");
        PLATFORM.rows("payments", "UPDATE customer SET limit_set_at = now() + '1 hour' RETURNING user_id");
        order(shop, 12);
        settle();
        returnSome(shop);
        for (var database : List.of("orders", "inventory", "payments", "sagas")) {
            order(shop, 2);
            DUMPS.put(database, Dump.of(PLATFORM, database));
        }
        settle();
        supply(shop, 2);
        order(shop, 25);
        settle();
        returnSome(shop);
        order(shop, 8);
        // Ensure that every order outcome occurs after the dumps, regardless of races.
        shop.place("carol", "book", 1);
        shop.place("alice", "unicorn", 1);
        var returned = shop.place("alice", "book", 1);
        shop.awaitStatus(returned, "SHIPPED");
        shop.client().sendBack(returned);
        settle();
    }

    @ParameterizedTest
    @CsvSource({
        "orders, 'the order is MISSING, but the log says RETURNED'",
        "inventory, 'the reservation is MISSING, but the log says RETURNED'",
        "payments, 'the payment is MISSING, but the log says REFUNDED'",
        "sagas, the saga of the return is missing"
    })
    void theDamageIsFoundAndTheBooksAreAsBefore(String database, String finding) throws Exception {
        var before = books();
        var sent = sent();
        DUMPS.get(database).restore();
        assertThat(books()).isNotEqualTo(before);

        var exitCode = reconcile(services()).repair("restored", _ -> true);

        assertThat(said()).contains(finding);
        assertThat(exitCode).as(said()).isZero();
        assertThat(changesSince(before)).isEmpty();
        assertThat(sent()).isEqualTo(sent);
        assertThat(PLATFORM.rows(database, "SELECT DISTINCT reason FROM ledger_repair"))
                .containsExactly("restored");
    }

    @Test
    void aRepairNeedsConsentAndAllServicesAndCanBeBrokenOff() throws Exception {
        var before = books();
        DUMPS.get("payments").restore();
        var damaged = books();
        var services = services();
        var isDown = new AtomicBoolean();
        var withoutInventory = reconcile(service ->
                isDown.get() && service.equals(ShopServices.INVENTORY) ? "http://localhost:1" : services.of(service));

        assertThat(withoutInventory.check()).isEqualTo(1);
        assertThatThrownBy(() -> withoutInventory.repair("restored", _ -> !isDown.getAndSet(true)))
                .hasMessageContainingAll("inventory-service is down", "Nothing was repaired");
        assertThat(books()).isEqualTo(damaged);

        var requestsLeft = new AtomicInteger(Integer.MAX_VALUE);
        var killed = reconcile(service -> {
            if (requestsLeft.decrementAndGet() < 0) {
                throw new CancellationException();
            }
            return services.of(service);
        });
        assertThatThrownBy(() -> killed.repair("restored", _ -> requestsLeft.getAndSet(12) > 0))
                .isInstanceOf(CancellationException.class);
        assertThat(books()).isNotEqualTo(damaged).isNotEqualTo(before);

        var again = PLATFORM.runner(TIMEOUT, "reconcile", "--repair", "--yes");

        assertThat(again.exitCode()).as(again.output()).isZero();
        assertThat(changesSince(before)).isEmpty();
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void aShippedOrderThatItsRestoredSagaHasRejectedIsShippedAgain() throws Exception {
        var shop = Shop.of(PLATFORM);
        var dumps = new ArrayList<Dump>();
        String order;
        String saga;
        try (var inventory = PLATFORM.database("inventory");
                var lock = inventory.createStatement()) {
            inventory.setAutoCommit(false);
            lock.execute("SELECT FROM item WHERE sku = 'book' FOR UPDATE");
            order = shop.place("alice", "book", 1);
            saga = await().atMost(TIMEOUT)
                    .until(() -> shop.client().saga(order), it -> it.has("sagaId"))
                    .path("sagaId")
                    .asString();
            for (var database : List.of("orders", "inventory", "payments", "sagas")) {
                dumps.add(Dump.of(PLATFORM, database));
            }
        }
        settle();
        var before = books();
        for (var dump : dumps) {
            dump.restore();
        }
        PLATFORM.rows("sagas", """
            UPDATE saga_instance SET wake_at = started_at, state = regexp_replace(state::text, '[0-9]{4}(-..-..T)', '2000\\1', 'g')::jsonb
            WHERE saga_id = '%s' RETURNING saga_id\
            """.formatted(saga));
        shop.awaitStatus(order, "REJECTED");
        settle();

        var exitCode = reconcile(services()).repair("restored", _ -> true);

        assertThat(said()).contains("the order is REJECTED, but the log says SHIPPED");
        assertThat(exitCode).as(said()).isZero();
        assertThat(changesSince(before)).isEmpty();
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void ordersUnderWayAreNoFinding() throws Exception {
        var shop = Shop.of(PLATFORM);
        var load = new FutureTask<>(() -> {
            supply(shop, 4);
            order(shop, 20);
            returnSome(shop);
            order(shop, 20);
            settle();
            return true;
        });
        Thread.startVirtualThread(load);

        do {
            assertThat(reconcile(services()).check()).as(this::said).isZero();
        } while (!load.isDone());

        assertThat(load.get()).isTrue();
    }

    private Reconciler reconcile(Addresses services) {
        return new Reconciler(
                services.with(services().token()),
                PLATFORM.kafka(),
                TIMEOUT,
                new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    private String said() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private static Addresses services() {
        return Addresses.in(PLATFORM.directory());
    }

    private static Set<String> books() throws SQLException {
        var rows = new HashSet<String>();
        for (var book : BOOKS.entrySet()) {
            PLATFORM.rows(book.getValue(), book.getKey()).forEach(row -> rows.add(book.getValue() + " " + row));
        }
        return rows;
    }

    private static List<String> changesSince(Set<String> before) throws SQLException {
        var now = books();
        return Stream.concat(
                        before.stream().filter(row -> !now.contains(row)).map("lost: "::concat),
                        now.stream().filter(row -> !before.contains(row)).map("new: "::concat))
                .toList();
    }

    /// Returns the numbers of order events, which notify customers, and of saga commands.
    private static List<List<String>> sent() throws SQLException {
        var query = "SELECT count(*) FROM outbox_event";
        return List.of(PLATFORM.rows("orders", query), PLATFORM.rows("sagas", query));
    }

    private static void supply(Shop shop, int times) throws InterruptedException {
        shop.client().setStock("vase", 4 * times);
        shop.client().setStock("clock", 3 * times);
        for (var user : USERS) {
            shop.client().setCredit(user, times * RANDOM.nextLong(8_000, 12_000));
        }
    }

    private static void order(Shop shop, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            var id = shop.place(
                    USERS.get(RANDOM.nextInt(USERS.size())),
                    SKUS.get(RANDOM.nextInt(SKUS.size())),
                    RANDOM.nextInt(1, 3));
            if (RANDOM.nextInt(5) == 0) {
                shop.client().cancel(id);
            }
        }
    }

    private static void returnSome(Shop shop) throws SQLException, InterruptedException {
        var shipped = PLATFORM.rows("orders", "SELECT id FROM orders WHERE status = 'SHIPPED' ORDER BY id");
        for (int i = 0; i < shipped.size(); i += 3) {
            shop.client().sendBack(shipped.get(i));
        }
    }

    /// Waits until all orders have finished and the consumer groups have committed their offsets.
    private static void settle() {
        try (var admin = Admin.create(PLATFORM.kafka());
                var backlog = new Backlog(admin, PLATFORM.kafka())) {
            await().atMost(TIMEOUT)
                    .until(() -> PLATFORM.rows(
                                            "orders",
                                            "SELECT id FROM orders WHERE status IN ('PENDING', 'CONFIRMED', 'RETURNING')")
                                    .isEmpty()
                            && PLATFORM.rows("sagas", "SELECT saga_id FROM saga_instance WHERE step <> ''")
                                    .isEmpty()
                            && PLATFORM.rows("inventory", "SELECT sku FROM item WHERE reserved > 0")
                                    .isEmpty());
            for (var group : List.of(ShopServices.SAGA, ShopServices.INVENTORY)) {
                await().atMost(TIMEOUT).until(() -> {
                    var positions = backlog.positions(group);
                    return backlog.between(positions, backlog.ends(positions.keySet())) == 0;
                });
            }
        }
    }
}
