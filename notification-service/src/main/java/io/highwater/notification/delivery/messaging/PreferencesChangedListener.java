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

/// Makes a delivery due at once that waits for the end of quiet hours which the user has changed. Should that fail, it
/// leaves at the end of the old ones.
@Component
class PreferencesChangedListener {
    private static final Logger LOG = LoggerFactory.getLogger(PreferencesChangedListener.class);

    private final DeliveryRepository deliveries;
    private final Clock clock;

    PreferencesChangedListener(DeliveryRepository deliveries, Clock clock) {
        this.deliveries = deliveries;
        this.clock = clock;
    }

    /// Does not throw for a database that is down: the change is stored, and the user must not be told otherwise.
    @EventListener
    public void on(PreferencesChangedEvent change) {
        try {
            deliveries.endQuietHours(change.userId(), clock.instant());
        } catch (DataAccessException | TransactionException e) {
            LOG.atWarn()
                    .addKeyValue("userId", change.userId())
                    .addKeyValue("error", e.getMessage())
                    .log(
                            "deliveries to {} leave at the end of the former quiet hours: {}",
                            change.userId(),
                            e.getMessage());
        }
    }
}
