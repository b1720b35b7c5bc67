package io.highwater.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.order.ordering.OrderCommandHandler;
import io.highwater.order.ordering.OrderService;
import io.highwater.order.ordering.Requester;
import io.highwater.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;

/// Tests review requests up to the outbox. The test simulates the saga.
@SpringBootTest(properties = {"highwater.bootstrap-servers=localhost:1", "highwater.reviews.enabled=true"})
@DirtiesContext
@Tag("full")
class ReviewRequestsIT {
    static {
        TestDatabase.useForServices();
    }

    @Autowired
    private OrderService orders;

    @Autowired
    private OrderCommandHandler saga;

    @Autowired
    private JdbcClient jdbc;

    @Test
    void aReviewIsRequestedOnceAWeekAfterShippingUnlessTheOrderIsReturned() {
        var returned = ship();
        var kept = ship();
        orders.requestReturn(returned, Requester.customer("too small"));
        saga.ship(returned);
        assertThat(requested()).isEmpty();

        jdbc.sql("UPDATE outbox_scheduled_message SET due_at = due_at - interval '7 days'")
                .update();

        await().atMost(Duration.ofSeconds(30)).until(() -> requested().contains(kept));
        saga.ship(kept);
        assertThat(requested()).containsExactly(kept);
        assertThat(jdbc.sql("SELECT state FROM outbox_scheduled_message ORDER BY row_id")
                        .query(String.class)
                        .list())
                .containsExactly("CANCELLED", "SENT");
    }

    private UUID ship() {
        var id = UUID.randomUUID();
        orders.place(id, "alice", List.of(new OrderService.Item("book", 1)));
        saga.confirm(id);
        saga.ship(id);
        return id;
    }

    private List<UUID> requested() {
        return jdbc.sql("SELECT subject::uuid FROM outbox_event WHERE topic = 'review_requests'")
                .query(UUID.class)
                .list();
    }
}
