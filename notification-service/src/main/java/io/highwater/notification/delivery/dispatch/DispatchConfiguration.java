package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.delivery.Backoff;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.RetryPolicy;
import io.highwater.notification.mode.DeadLetterWorkerMode;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.housekeeping.Expiry;
import java.time.Clock;
import java.util.random.RandomGenerator;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Configures the status that this process's [DeliveryDispatcher] attempts, the retry policy, and the retention of
/// deliveries.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(DeliverySettings.class)
class DispatchConfiguration {
    @Bean
    RetryPolicy retryPolicy(DeliverySettings settings) {
        return new RetryPolicy(
                settings.maxAttempts(),
                new Backoff(settings.backoffBase(), settings.backoffMax()),
                RandomGenerator.getDefault());
    }

    @Bean
    @WorkerMode
    DeliveryStatus dispatchFirstAttempts() {
        return DeliveryStatus.PENDING;
    }

    @Bean
    @DeadLetterWorkerMode
    DeliveryStatus dispatchRetries() {
        return DeliveryStatus.RETRYING;
    }

    /// Registers ended deliveries with the hourly clean-up.
    @Bean
    @DeadLetterWorkerMode
    Expiry deliveryExpiry(DeliveryRepository deliveries, DeliverySettings settings, Clock clock) {
        return new Expiry("deliveries", settings.keep(), clock, deliveries::deleteEndedBefore);
    }
}
