package io.highwater.notification.delivery.messaging;

import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.preferences.PreferencesChangedEvent;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/// Makes deliveries that were postponed for quiet hours due as soon as the user's preferences change. If that fails,
/// they are sent at the end of the previous quiet hours.
@Component
class PreferencesChangedListener {
    private static final Logger LOG = LoggerFactory.getLogger(PreferencesChangedListener.class);

    private final DeliveryRepository deliveries;
    private final Clock clock;

    PreferencesChangedListener(DeliveryRepository deliveries, Clock clock) {
        this.deliveries = deliveries;
        this.clock = clock;
    }

    /// Only logs database errors, because the change is committed and the request must not fail.
    @EventListener
    public void on(PreferencesChangedEvent change) {
        try {
            deliveries.endQuietHours(change.userId(), clock.instant());
        } catch (DataAccessException | TransactionException e) {
            LOG.atWarn()
                    .addKeyValue("userId", change.userId())
                    .addKeyValue("error", e.getMessage())
                    .log(
                            "cannot reschedule deliveries to {}; they wait for the old quiet hours to end: {}",
                            change.userId(),
                            e.getMessage());
        }
    }
}
