package io.highwater.order.ordering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.highwater.order.ordering.persistence.OldOrders;
import io.highwater.outbox.UuidV7;
import io.highwater.testing.TestDatabase;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;

@SpringBootTest(properties = "highwater.bootstrap-servers=localhost:1")
@Tag("full")
class OldOrdersIT {
    static {
        TestDatabase.useForServices();
    }

    private static final Duration YEAR = Duration.ofDays(365);
    private static final Clock NEXT_YEAR = Clock.offset(Clock.systemUTC(), YEAR.plusDays(1));

    @Autowired
    private PlaceOrder placeOrder;

    @Autowired
    private ChangeOrder changeOrder;

    @Autowired
    private Orders orders;

    @Autowired
    private JdbcClient jdbc;

    @Test
    void oldOrdersAreDeletedWithAllTheirPartsIfTheShopWantsThat() {
        var open = UuidV7.next(Clock.systemUTC());
        var ended = UuidV7.next(Clock.systemUTC());
        List.of(open, ended).forEach(id -> placeOrder.handle(id, "alice", List.of(new PlaceOrder.Item("book", 2))));
        changeOrder.reject(ended, "OUT_OF_STOCK", "");

        new OldOrders()
                .orderExpiry(jdbc, NEXT_YEAR, new OldOrders.Settings(Duration.ZERO))
                .run();
        new OldOrders()
                .orderExpiry(jdbc, Clock.systemUTC(), new OldOrders.Settings(YEAR))
                .run();
        assertThat(orders.findById(ended)).isPresent();

        new OldOrders()
                .orderExpiry(jdbc, NEXT_YEAR, new OldOrders.Settings(YEAR))
                .run();
        assertThat(orders.findById(ended)).isEmpty();
        assertThat(orders.findById(open)).isPresent();
    }

    @Test
    void anOrderStaysAtLeastAsLongAsItsMessagesAreRecognised() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new OldOrders.Settings(Duration.ofDays(1)))
                .withMessage("highwater.order.keep must be 0 or at least 14 days");
    }
}
