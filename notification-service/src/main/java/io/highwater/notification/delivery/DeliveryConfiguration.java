package io.highwater.notification.delivery;

import io.highwater.notification.channel.Providers;
import io.highwater.notification.mode.DeadLetterWorkerMode;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.outage.OutageLog;
import java.time.Clock;
import java.util.random.RandomGenerator;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Which line of deliveries this process attends to, and how patiently.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(DeliverySettings.class)
class DeliveryConfiguration {
    @Bean
    RetryPolicy retryPolicy(DeliverySettings settings) {
        return new RetryPolicy(
                settings.maxAttempts(),
                new Backoff(settings.backoffBase(), settings.backoffMax()),
                RandomGenerator.getDefault());
    }

    @Bean
    OutageLog databaseOutages() {
        return new OutageLog("the database (deliveries)");
    }

    @Bean
    @WorkerMode
    Dispatcher firstAttempts(
            TakeTurn turns,
            SendDelivery sender,
            Providers providers,
            AttemptLog log,
            DeliveryScope scope,
            DeliverySettings settings,
            Clock clock,
            OutageLog databaseOutages) {
        return new Dispatcher(
                DeliveryStatus.PENDING, turns, sender, providers, log, scope, settings, clock, databaseOutages);
    }

    @Bean
    @DeadLetterWorkerMode
    Dispatcher retries(
            TakeTurn turns,
            SendDelivery sender,
            Providers providers,
            AttemptLog log,
            DeliveryScope scope,
            DeliverySettings settings,
            Clock clock,
            OutageLog databaseOutages) {
        return new Dispatcher(
                DeliveryStatus.RETRYING, turns, sender, providers, log, scope, settings, clock, databaseOutages);
    }

    /// Has the hourly clean-up delete deliveries that ended long ago.
    @Bean
    @DeadLetterWorkerMode
    Expiry deliveryExpiry(Deliveries deliveries, DeliverySettings settings, Clock clock) {
        return new Expiry("deliveries", settings.keep(), clock, deliveries::deleteEndedBefore);
    }
}
