package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.kafka.Backlog;
import io.highwater.runner.platform.Addresses;
import io.highwater.runner.platform.Ports;
import io.highwater.runner.reconcile.Reconcile;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Databases go back to dumps from the middle of a day of orders, on a secured platform of its own. SQL says whether
/// the repair was right. `-Drestore.seed=N` gives another day.
@Tag("full")
class ReconcileIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final List<String> USERS = List.of("ann", "ben", "cem", "dora");
    private static final List<String> SKUS = List.of("book", "lamp", "last-one");
    private static final Random RANDOM = new Random(Long.getLong("restore.seed", 1));

    /// By query, its database. No repair may send a message that the customer would hear of, or that decides anything.
    private static final Map<String, String> BOOKS = Map.of(
            "SELECT * FROM orders JOIN order_line ON order_id = id", "orders",
            "SELECT order_id, status, changed_at, event_id, rank() OVER (PARTITION BY order_id ORDER BY seq) FROM order_history",
                    "orders",
            "SELECT sku, on_hand, reserved, shipped FROM item", "inventory",
            "SELECT saga_id, order_id, state, sku, quantity FROM reservation LEFT JOIN reservation_line USING (saga_id)",
                    "inventory",
            "SELECT user_id, limit_cents, authorized_cents, captured_cents FROM customer", "payments",
            "SELECT saga_id, order_id, user_id, amount_cents, state FROM payment", "payments",
            "SELECT saga_id, step, reply_id, reply FROM saga_step WHERE step <> 'void'", "payments",
            "SELECT saga_id, type, business_key, status, reason, data, state -> 'steps' FROM saga_instance", "sagas",
            "SELECT count(*) AS events FROM outbox_event", "orders",
            "SELECT count(*) AS commands FROM outbox_event", "sagas");

    /// No saga of a dump times out while the test looks at it.
    private static final Platform PLATFORM = Platform.stopped(
            Platform.emptyFolder("restore"),
            700,
            Map.of(
                    "HIGHWATER_SAGA_ORDER_DEADLINE", "1h",
                    "HIGHWATER_SAGA_ORDER_UNDECIDED_FIRST", "1h",
                    "HIGHWATER_SAGA_ORDER_UNDECIDED_LONGEST", "1h",
                    "HIGHWATER_SAGA_ORDER_MUSTSUCCEED_FIRST", "1h",
                    "HIGHWATER_SAGA_ORDER_MUSTSUCCEED_LONGEST", "1h"));

    private static final Map<String, Dump> DUMPS = new HashMap<>();

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeAll
    static void aDayOfOrders() throws Exception {
        PLATFORM.up("--light", "--secure", "--brokers=1", "--no-class-archives", "--without=console,order-insights");
        var shop = Shop.of(PLATFORM);
        supply(shop, 1);
        order(shop, 12);
        settle();
        returnSome(shop);
        for (var database : List.of("orders", "inventory", "payments", "sagas", "notifications")) {
            order(shop, 2);
            DUMPS.put(database, Dump.of(PLATFORM, database));
        }
        settle();
        supply(shop, 2);
        order(shop, 25);
        settle();
        returnSome(shop);
        order(shop, 8);
        // Each outcome after the dumps, whatever the races were.
        shop.place("carol", "book", 1);
        shop.place("alice", "unicorn", 1);
        var returned = shop.place("alice", "book", 1);
        shop.awaitStatus(returned, "SHIPPED");
        shop.client().sendBack(returned);
        settle();
    }

    @AfterAll
    static void stop() {
        PLATFORM.close();
    }

    @ParameterizedTest
    @CsvSource({
        "orders, 'the order is MISSING, but the log says RETURNED'",
        "inventory, 'the reservation is MISSING, but the log says RETURNED'",
        "payments, 'the payment is MISSING, but the log says REFUNDED'",
        "sagas, the saga of the return is missing",
        "orders inventory payments sagas notifications, its last count is lost"
    })
    void theDamageIsFoundAndTheBooksAreAsBefore(String databases, String finding) throws Exception {
        var before = books();
        for (var database : databases.split(" ", -1)) {
            DUMPS.get(database).restore();
        }
        assertThat(books()).isNotEqualTo(before);

        var exitCode = reconcile(services()).repair("restored", _ -> true);

        assertThat(said()).contains(finding);
        assertThat(exitCode).as(said()).isZero();
        assertThat(books()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(PLATFORM.rows(databases.split(" ", -1)[0], "SELECT DISTINCT reason FROM ledger_repair"))
                .containsExactly("restored");
    }

    @Test
    void aRepairNeedsConsentAndAllServicesAndCanBeBrokenOff() throws Exception {
        var before = books();
        DUMPS.get("payments").restore();
        var damaged = books();
        var services = services();
        var isDown = new AtomicBoolean();
        var withoutInventory = reconcile(
                service -> services.of(isDown.get() && service.equals(Ports.INVENTORY) ? Ports.CONSOLE : service));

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
        assertThat(books()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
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

    private Reconcile reconcile(Addresses services) {
        return new Reconcile(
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

    private static List<String> books() throws SQLException {
        var rows = new ArrayList<String>();
        for (var book : BOOKS.entrySet()) {
            PLATFORM.rows(book.getValue(), book.getKey()).forEach(row -> rows.add(book.getValue() + " " + row));
        }
        return rows.stream().sorted().toList();
    }

    private static void supply(Shop shop, int times) throws InterruptedException {
        shop.client().setStock("lamp", 4 * times);
        shop.client().setStock("last-one", 3 * times);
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

    /// Until all has ended, and the groups have committed that.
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
            for (var group : List.of(Ports.SAGA, Ports.INVENTORY)) {
                await().atMost(TIMEOUT).until(() -> {
                    var positions = backlog.positions(group);
                    return backlog.between(positions, backlog.ends(positions.keySet())) == 0;
                });
            }
        }
    }
}
