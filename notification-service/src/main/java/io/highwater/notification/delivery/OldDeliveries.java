package io.highwater.notification.delivery;

import io.highwater.notification.mode.DeadLetterWorkerMode;
import io.highwater.outbox.housekeeping.Expiry;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Has the hourly clean-up delete deliveries that ended long ago.
@Configuration(proxyBeanMethods = false)
@DeadLetterWorkerMode
class OldDeliveries {
    @Bean
    Expiry deliveryExpiry(Deliveries deliveries, DeliverySettings settings, Clock clock) {
        return new Expiry("deliveries", settings.keep(), clock, deliveries::deleteEndedBefore);
    }
}
