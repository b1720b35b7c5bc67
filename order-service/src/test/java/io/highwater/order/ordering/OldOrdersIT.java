package io.highwater.order.ordering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.highwater.order.ordering.persistence.OrderRetentionConfiguration;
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
    private OrderService orderService;

    @Autowired
    private OrderCommandHandler commandHandler;

    @Autowired
    private OrderRepository orders;

    @Autowired
    private JdbcClient jdbc;

    @Test
    void oldOrdersAreDeletedWithAllTheirPartsIfTheShopWantsThat() {
        var open = UuidV7.next(Clock.systemUTC());
        var ended = UuidV7.next(Clock.systemUTC());
        List.of(open, ended).forEach(id -> orderService.place(id, "alice", List.of(new OrderService.Item("book", 2))));
        commandHandler.reject(ended, "OUT_OF_STOCK", "");

        new OrderRetentionConfiguration()
                .orderExpiry(jdbc, NEXT_YEAR, new OrderRetentionConfiguration.Settings(Duration.ZERO))
                .run();
        new OrderRetentionConfiguration()
                .orderExpiry(jdbc, Clock.systemUTC(), new OrderRetentionConfiguration.Settings(YEAR))
                .run();
        assertThat(orders.findById(ended)).isPresent();

        new OrderRetentionConfiguration()
                .orderExpiry(jdbc, NEXT_YEAR, new OrderRetentionConfiguration.Settings(YEAR))
                .run();
        assertThat(orders.findById(ended)).isEmpty();
        assertThat(orders.findById(open)).isPresent();
    }

    @Test
    void anOrderStaysAtLeastAsLongAsItsMessagesAreRecognised() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new OrderRetentionConfiguration.Settings(Duration.ofDays(1)))
                .withMessage("highwater.order.keep must be 0 or at least 14 days");
    }
}
