package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks that the services' events match `docs/asyncapi.yaml`, using all kinds of orders, including a returned and a
/// cancelled one.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class EventsIT {
    private final Platform platform = Platform.running();
    private final Shop shop = Shop.of(platform);

    @Test
    void aReturnedOrderIsPaidBackAndItsGoodsAreOnTheShelfAgain() throws Exception {
        var user = "returner-" + UUID.randomUUID();
        var order = shop.place(user, "lamp", 2);
        shop.awaitStatus(order, "SHIPPED");

        shop.client().sendBack(order);

        assertThat(shop.awaitStatus(order, "RETURNED").path("history")).hasSize(5);
        assertThat(shop.client().credit(user).path("capturedCents").asLong()).isZero();
        assertThat(shop.client().reservation(order).path("state").asString()).isEqualTo("RETURNED");
    }

    @Test
    void everythingThatIsSentIsSentAsItIsDescribed() throws Exception {
        var shipped = shop.place("alice", "book", 1);
        var outOfStock = shop.place("bob", "unicorn", 1);
        var unpaid = shop.place("carol", "lamp", 1);
        var cancelled = shop.place("alice", "book", 1);
        shop.client().cancel(cancelled);
        shop.awaitStatus(shipped, "SHIPPED");
        shop.awaitStatus(outOfStock, "REJECTED");
        shop.awaitStatus(unpaid, "REJECTED");
        // The order finishes whether or not the cancellation was in time.
        shop.awaitStatus(cancelled, "SHIPPED|REJECTED");

        Map<String, Long> seen = DescribedEvents.check(platform.kafka()).stream()
                .collect(Collectors.groupingBy(type -> type, Collectors.counting()));

        assertThat(seen)
                .containsKeys(
                        "OrderPlaced.v1",
                        "OrderShipped.v1",
                        "OrderRejected.v1",
                        "ReserveStock.v1",
                        "StockReleased.v1",
                        "PaymentCaptured.v1",
                        "StockChanged.v1",
                        "CreditChanged.v1");
    }
}
