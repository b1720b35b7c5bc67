package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.channel.ProviderGateway.Call;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.delivery.NotificationFactory;
import io.highwater.notification.delivery.RetryPolicy;
import io.highwater.notification.preferences.PreferenceService;
import io.highwater.notification.preferences.Preferences;
import java.time.Clock;
import java.time.Instant;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.stereotype.Service;

/// Makes one attempt of a leased delivery with its user's current preferences, outside of any transaction.
@Service
class DeliverySender {
    private static final Logger LOG = LoggerFactory.getLogger(DeliverySender.class);

    private final ProviderGateway providers;
    private final PreferenceService preferences;
    private final NotificationFactory notifications;
    private final DeliveryFailureHandler failures;
    private final RetryPolicy retries;
    private final DeliverySettings settings;
    private final Clock clock;

    DeliverySender(
            ProviderGateway providers,
            PreferenceService preferences,
            NotificationFactory notifications,
            DeliveryFailureHandler failures,
            RetryPolicy retries,
            DeliverySettings settings,
            Clock clock) {
        this.providers = providers;
        this.preferences = preferences;
        this.notifications = notifications;
        this.failures = failures;
        this.retries = retries;
        this.settings = settings;
        this.clock = clock;
    }

    /// Makes the attempt, and returns its outcome as a change to apply to the stored delivery.
    Consumer<Delivery> attempt(Delivery leased, long preferencesVersion) {
        var notification = leased.notification();
        var channel = notification.channel();
        var now = clock.instant();
        if (leased.wasCutOff()) {
            var settledAfter = providers.settledAfter(channel);
            return delivery -> delivery.onCutOff(now, settledAfter, retries);
        }
        var userPreferences = preferences.of(notification.userId(), preferencesVersion);
        var quietUntil = userPreferences.quietUntil(now);
        if (quietUntil.isPresent()) {
            return postponeForQuietHours(
                    leased, userPreferences, quietUntil.get()); // An opt-out may be revoked by then.
        }
        var objection = userPreferences.optOutReason(notification.eventName(), channel);
        var current = notifications.updated(notification, userPreferences);
        if (objection.isEmpty() && current.equals(notification)) {
            return send(leased);
        }
        if (leased.inDoubt() && !channel.resentInDoubt()) {
            return lookUp(leased); // The lookup needs the old address and text, so it precedes the change.
        }
        return objection.isPresent()
                ? delivery -> delivery.drop(objection.get(), now)
                : delivery -> delivery.update(current);
    }

    private Consumer<Delivery> send(Delivery leased) {
        var call = providers.send(leased.notification().channel(), message(leased), leased.inDoubt());
        var now = clock.instant();
        return switch (call) {
            case Call.Answered(SendResult result) ->
                delivery -> delivery.on(failures.reclassify(result, delivery.notification()), now, retries);
            case Call.NotPermitted(String cause) -> hold(leased, cause);
        };
    }

    private Consumer<Delivery> lookUp(Delivery leased) {
        var call = providers.lookUp(leased.notification().channel(), message(leased));
        var now = clock.instant();
        return switch (call) {
            case Call.Answered(SendResult result) -> delivery -> delivery.onLookUp(result, now, retries);
            case Call.NotPermitted(String cause) -> hold(leased, cause);
        };
    }

    private static OutboundMessage message(Delivery delivery) {
        var notification = delivery.notification();
        return new OutboundMessage(
                delivery.getId(),
                notification.address(),
                notification.text().subject(),
                notification.text().body(),
                delivery.attempts() + 1,
                notification.createdAt());
    }

    /// Rechecks the preferences version under the row lock. `PreferencesChangedListener` handles later changes.
    private Consumer<Delivery> postponeForQuietHours(Delivery leased, Preferences userPreferences, Instant until) {
        logWait(leased, until, "quiet hours", Level.INFO);
        return delivery -> {
            var changed = preferences.latest(userPreferences.userId()).version() != userPreferences.version();
            delivery.postpone(changed ? clock.instant() : until);
        };
    }

    /// Postpones a delivery whose call the bulkhead, rate limiter or circuit breaker rejected. This may repeat.
    private Consumer<Delivery> hold(Delivery leased, String cause) {
        var until = clock.instant().plus(settings.hold());
        logWait(leased, until, cause, Level.DEBUG);
        return delivery -> delivery.postpone(until);
    }

    private static void logWait(Delivery leased, Instant dueAt, String cause, Level level) {
        LOG.atLevel(level)
                .addKeyValue("deliveryId", leased.getId())
                .addKeyValue("cause", cause)
                .addKeyValue("dueAt", dueAt)
                .log("{} waits until {}: {}", leased.notification().describe(), dueAt, cause);
    }
}
