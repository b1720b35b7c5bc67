package io.highwater.notification.delivery;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.notification.delivery`.
///
/// @param lease the lease duration; a channel uses twice its call timeout if that is longer
/// @param poll the polling interval for deliveries that no event signals: due retries and expired leases
/// @param hold how long a delivery is postponed if the bulkhead, rate limiter or circuit breaker rejects it
/// @param maxAttempts the maximum attempts per delivery, including the first
/// @param backoffBase the maximum wait after the first attempt, doubled after each further one
/// @param backoffMax the upper limit of the backoff
/// @param maxRedrives how often an operator may redrive the same delivery
/// @param lostAfter how long after its due time a failed delivery is retried if its dead letter has not arrived
/// @param keep how long ended deliveries are stored, including dead letters; 0 is forever. It must exceed the inbox
///     retention, or a redelivered event would notify the user again
@ConfigurationProperties("highwater.notification.delivery")
public record DeliverySettings(
        @DefaultValue("30s") Duration lease,
        @DefaultValue("500ms") Duration poll,
        @DefaultValue("500ms") Duration hold,
        @DefaultValue("6") int maxAttempts,
        @DefaultValue("2s") Duration backoffBase,
        @DefaultValue("30s") Duration backoffMax,
        @DefaultValue("3") int maxRedrives,
        @DefaultValue("5m") Duration lostAfter,
        @DefaultValue("365d") Duration keep) {

    public DeliverySettings {
        Expiry.requireLongerThanInbox("highwater.notification.delivery.keep", keep);
    }
}
