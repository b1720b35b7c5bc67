package io.highwater.notification.delivery.messaging;

import io.highwater.notification.channel.ProviderRecords;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.preferences.UserErasedEvent;
import java.util.HashSet;
import java.util.List;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;

/// Deletes all deliveries of an erased user, including pending ones and dead letters.
@Service
class UserErasedListener {
    private final DeliveryRepository deliveries;
    private final ProviderRecords records;

    UserErasedListener(DeliveryRepository deliveries, ProviderRecords records) {
        this.deliveries = deliveries;
        this.records = records;
    }

    @EventListener
    void on(UserErasedEvent erased) {
        var addresses = new HashSet<String>();
        List<String> deleted;
        // Repeats, because a delete that waits for a failing delivery misses its new fallback delivery.
        do {
            deleted = deliveries.deleteAllOf(erased.userId());
            addresses.addAll(deleted);
        } while (!deleted.isEmpty());
        records.forget(erased.userId(), addresses);
    }
}
