package io.highwater.examples.courier;

import static io.highwater.contracts.Topics.INVENTORY_COMMANDS;
import static io.highwater.contracts.Topics.INVENTORY_EVENTS;
import static io.highwater.contracts.Topics.ORDERS_EVENTS;
import static io.highwater.contracts.Topics.ORDER_COMMANDS;
import static io.highwater.contracts.Topics.PAYMENT_COMMANDS;
import static io.highwater.contracts.Topics.SAGA_REPLIES;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.courier.CourierApplication;
import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReserveStock;
import io.highwater.contracts.inventory.StockChanged;
import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.RejectOrder;
import io.highwater.contracts.payments.AuthorizePayment;
import io.highwater.contracts.payments.PaymentDeclined;
import io.highwater.inventory.soldout.SoldOut;
import io.highwater.inventory.soldout.SoldOutAlerts;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Tests the tutorial's additions with a real database, relay and broker. One context contains the courier service, the
/// orchestrator's sagas and the inventory's addition. The test simulates the other services.
@SpringBootTest(
        classes = {CourierApplication.class, TutorialIT.Additions.class},
        properties = {"highwater.relay.user=relay", "highwater.relay.password=relay"})
@HighwaterTest(
        relay = true,
        topics = {ORDERS_EVENTS, INVENTORY_EVENTS, SAGA_REPLIES})
@Tag("full")
class TutorialIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("courier");
    }

    @TestConfiguration(proxyBeanMethods = false)
    @ComponentScan({"io.highwater.inventory.soldout", "io.highwater.orchestrator.order"})
    @ConfigurationPropertiesScan("io.highwater.orchestrator.order")
    static class Additions {}

    private final EmbeddedBroker broker;
    private final JdbcClient jdbc;

    TutorialIT(EmbeddedBroker broker, @Autowired JdbcClient jdbc) {
        this.broker = broker;
        this.jdbc = jdbc;
    }

    @Test
    void anItemIsSoldOutWhenItsLastPieceIsReserved() {
        broker.send(INVENTORY_EVENTS, "book", new StockChanged("book", 5, 1));
        broker.send(INVENTORY_EVENTS, "last-one", new StockChanged("last-one", 1, 1));

        broker.published(SoldOutAlerts.TOPIC).awaitMessages(new SoldOut("last-one"));
    }

    @Test
    void aCourierIsBookedBeforeThePaymentAndCancelledWhenThatIsDeclined() {
        var order = new UUID(0, 1);

        var saga = placeAndReserve(order, 2);
        command(PAYMENT_COMMANDS, saga, AuthorizePayment.class);
        assertThat(bookings(order)).containsExactly("BOOKED");

        reply(saga, new PaymentDeclined(saga, order, "CREDIT_EXCEEDED", ""));
        command(INVENTORY_COMMANDS, saga, ReleaseStock.class);
        assertThat(bookings(order)).containsExactly("CANCELLED");
    }

    @Test
    void anOrderThatNoCourierCarriesIsRejected() {
        var order = new UUID(0, 2);

        var saga = placeAndReserve(order, 21);
        command(INVENTORY_COMMANDS, saga, ReleaseStock.class);
        reply(saga, new StockReleased(saga, order));

        assertThat(command(ORDER_COMMANDS, saga, RejectOrder.class))
                .isEqualTo(new RejectOrder(saga, order, "NO_COURIER", "a booking has at most 20 pieces"));
    }

    /// Returns the id of the order's saga.
    private UUID placeAndReserve(UUID order, int books) {
        var lines = List.of(new OrderLine("book", books, 1999));
        broker.send(ORDERS_EVENTS, "alice", new OrderPlaced(order, "alice", lines, books * 1999L, Instant.EPOCH));
        var saga = broker.published(INVENTORY_COMMANDS)
                .ofType(ReserveStock.class)
                .awaitAtLeast(1)
                .getFirst()
                .payload(ReserveStock.class)
                .sagaId();
        reply(saga, new StockReserved(saga, order));
        return saga;
    }

    /// Returns the first such command. There may be several, because a saga retries if the reply is slow.
    private <T> T command(String topic, UUID saga, Class<T> type) {
        return broker.published(topic)
                .withKey(saga.toString())
                .ofType(type)
                .awaitAtLeast(1)
                .getFirst()
                .payload(type);
    }

    private void reply(UUID saga, Object reply) {
        broker.send(SAGA_REPLIES, saga.toString(), reply);
    }

    private List<String> bookings(UUID order) {
        return jdbc.sql("SELECT state FROM booking WHERE order_id = ?")
                .param(order)
                .query(String.class)
                .list();
    }
}
