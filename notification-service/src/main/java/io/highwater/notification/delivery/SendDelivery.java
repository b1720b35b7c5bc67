package io.highwater.notification.delivery;

import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Providers;
import io.highwater.notification.channel.Providers.Call;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.preferences.UserPreferences;
import java.time.Clock;
import java.time.Instant;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.stereotype.Service;

/// Use case: one attempt of a leased delivery. The provider is called outside of any transaction.
@Service
class SendDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(SendDelivery.class);

    private final Providers providers;
    private final UserPreferences preferences;
    private final RetryPolicy retries;
    private final DeliverySettings settings;
    private final Clock clock;

    SendDelivery(
            Providers providers,
            UserPreferences preferences,
            RetryPolicy retries,
            DeliverySettings settings,
            Clock clock) {
        this.providers = providers;
        this.preferences = preferences;
        this.retries = retries;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns what came of it, as a change of the stored delivery.
    Consumer<Delivery> handle(Delivery leased) {
        var channel = leased.notice().channel();
        if (leased.wasCutOff()) {
            var settledAfter = providers.settledAfter(channel);
            var now = clock.instant();
            return delivery -> delivery.onCutOff(now, settledAfter, retries);
        }
        var quietUntil = preferences.of(leased.notice().userId()).quietUntil(clock.instant());
        if (quietUntil.isPresent()) {
            return putOff(leased, quietUntil.get(), "quiet hours", Level.INFO);
        }
        return switch (providers.send(channel, message(leased), leased.inDoubt())) {
            case Call.Answered(SendResult result) -> {
                var now = clock.instant();
                yield delivery -> delivery.on(result, now, retries);
            }
            // This repeats for as long as the provider is guarded.
            case Call.Held(String cause) -> putOff(leased, clock.instant().plus(settings.hold()), cause, Level.DEBUG);
        };
    }

    private static OutboundMessage message(Delivery delivery) {
        var notice = delivery.notice();
        return new OutboundMessage(
                delivery.getId(),
                notice.address(),
                notice.text().subject(),
                notice.text().body(),
                delivery.attempts() + 1,
                notice.createdAt());
    }

    /// The attempt was not made and does not count.
    private static Consumer<Delivery> putOff(Delivery leased, Instant dueAt, String cause, Level level) {
        LOG.atLevel(level)
                .addKeyValue("deliveryId", leased.getId())
                .addKeyValue("cause", cause)
                .addKeyValue("dueAt", dueAt)
                .log("{} waits until {}: {}", leased.notice().inWords(), dueAt, cause);
        return delivery -> delivery.putOff(dueAt);
    }
}
