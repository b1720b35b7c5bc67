package io.highwater.order.ordering;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.UuidV7;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Use cases for a customer's requests: cancel an order, or return it. Empty when there is no such order.
@Component
public class ServeCustomer {
    private static final Logger LOG = LoggerFactory.getLogger(ServeCustomer.class);

    private final Orders orders;
    private final Announcements announcements;
    private final Clock clock;

    ServeCustomer(Orders orders, Announcements announcements, Clock clock) {
        this.orders = orders;
        this.announcements = announcements;
        this.clock = clock;
    }

    /// Asks the order's saga to compensate.
    ///
    /// @param reason in the customer's words; may be empty
    @Transactional
    public Optional<Answer> cancel(UUID id, String reason) {
        return orders.findForUpdate(id).map(order -> {
            var answer = order.cancel(reason, clock.instant(), UuidV7.next(clock));
            if (answer instanceof Answer.Accepted) {
                var request = order.cancelled().orElseThrow();
                announcements.announce(request.eventId(), order.eventOf(request));
                AfterCommit.run(() -> LOG.info("{} asks to cancel the order", order.userId()));
            }
            return answer;
        });
    }

    /// Starts the saga of a return.
    ///
    /// @param why in the customer's words; may be empty
    @Transactional
    public Optional<Answer> giveBack(UUID id, String why) {
        return orders.findForUpdate(id).map(order -> {
            var answer = order.giveBack(why, clock.instant(), UuidV7.next(clock));
            if (answer instanceof Answer.Accepted) {
                var change = order.latestChange();
                announcements.announce(change.eventId(), order.eventOf(change));
                AfterCommit.run(() -> LOG.info("{} asks to return the order", order.userId()));
            }
            return answer;
        });
    }
}
