package io.highwater.notification.delivery;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.notification.delivery`.
///
/// @param lease       how long a claim lasts; a channel whose calls may take longer has twice their time limit
/// @param poll        how often to look for deliveries that no event signals: retries that fell due, expired leases
/// @param hold        how long a delivery rests that the guard did not let through
/// @param maxAttempts all attempts of one delivery, the first included
/// @param backoffBase limit of the wait after the first attempt, doubled after each
/// @param backoffMax  limit of every wait
/// @param maxRedrives how often an operator may redrive the same delivery
/// @param lostAfter   how long after its time a failed delivery is retried without its dead letter
/// @param keep        how long a delivery that has ended stays stored, dead letters included; 0 is for ever. It must be
///                    longer than the inbox remembers an event, or a repeated event would notify again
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
