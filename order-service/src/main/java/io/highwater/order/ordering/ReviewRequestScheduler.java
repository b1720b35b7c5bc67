package io.highwater.order.ordering;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReviewRequested;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.CancelResult;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Component;

/// Schedules a review request for some time after shipping, and cancels it if the customer returns the order first.
/// Runs in the transaction that changes the order.
@Component
@EnableConfigurationProperties(ReviewSettings.class)
class ReviewRequestScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(ReviewRequestScheduler.class);

    private final Outbox outbox;
    private final ReviewSettings settings;

    ReviewRequestScheduler(Outbox outbox, ReviewSettings settings) {
        this.outbox = outbox;
        this.settings = settings;
    }

    /// @param id the message id, which stays the same if the order is shipped again after a restore
    void schedule(UUID id, OrderShipped shipped) {
        if (settings.enabled()) {
            var order = shipped.orderId();
            var request = new ReviewRequested(order, shipped.userId(), shipped.shippedAt());
            outbox.append(
                    OutboxMessage.of(Topics.REVIEW_REQUESTS, shipped.userId(), request)
                            .withId(id)
                            .withSubject(order.toString())
                            .withCorrelationId(order.toString()),
                    Schedule.after(settings.delay()).withName(nameOf(order)));
        }
    }

    /// Cancels the scheduled review request. A request that was already sent is harmless.
    void cancel(UUID order) {
        if (outbox.cancel(nameOf(order)) == CancelResult.CANCELLED) {
            AfterCommit.run(() -> LOG.info("the request for a review is cancelled"));
        }
    }

    private static String nameOf(UUID order) {
        return "review/" + order;
    }
}
