package io.highwater.notification.delivery;

import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Providers;
import io.highwater.notification.channel.Providers.Call;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.preferences.Preferences;
import io.highwater.notification.preferences.UserPreferences;
import java.time.Clock;
import java.time.Instant;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.stereotype.Service;

/// Use case: one attempt of a leased delivery, by the preferences that its user has now. The provider is called outside
/// of any transaction.
@Service
class SendDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(SendDelivery.class);

    private final Providers providers;
    private final UserPreferences preferences;
    private final Notices notices;
    private final Consequences consequences;
    private final RetryPolicy retries;
    private final DeliverySettings settings;
    private final Clock clock;

    SendDelivery(
            Providers providers,
            UserPreferences preferences,
            Notices notices,
            Consequences consequences,
            RetryPolicy retries,
            DeliverySettings settings,
            Clock clock) {
        this.providers = providers;
        this.preferences = preferences;
        this.notices = notices;
        this.consequences = consequences;
        this.retries = retries;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns what came of it, as a change of the stored delivery.
    Consumer<Delivery> handle(Delivery leased, long preferencesVersion) {
        var notice = leased.notice();
        var channel = notice.channel();
        var now = clock.instant();
        if (leased.wasCutOff()) {
            var settledAfter = providers.settledAfter(channel);
            return delivery -> delivery.onCutOff(now, settledAfter, retries);
        }
        var wishes = preferences.of(notice.userId(), preferencesVersion);
        var quietUntil = wishes.quietUntil(now);
        if (quietUntil.isPresent()) {
            return keepQuiet(leased, wishes, quietUntil.get()); // By then, an opt-out may be taken back.
        }
        var objection = wishes.objectionTo(notice.eventName(), channel);
        var current = notices.updated(notice, wishes);
        if (objection.isEmpty() && current.equals(notice)) {
            return send(leased);
        }
        if (leased.inDoubt() && !channel.resentInDoubt()) {
            return lookUp(leased); // The provider finds it only by its former address and text.
        }
        return objection.isPresent()
                ? delivery -> delivery.drop(objection.get(), now)
                : delivery -> delivery.update(current);
    }

    private Consumer<Delivery> send(Delivery leased) {
        var call = providers.send(leased.notice().channel(), message(leased), leased.inDoubt());
        var now = clock.instant();
        return switch (call) {
            case Call.Answered(SendResult result) ->
                delivery -> delivery.on(consequences.meaningOf(result, delivery.notice()), now, retries);
            case Call.Held(String cause) -> hold(leased, cause);
        };
    }

    private Consumer<Delivery> lookUp(Delivery leased) {
        var call = providers.lookUp(leased.notice().channel(), message(leased));
        var now = clock.instant();
        return switch (call) {
            case Call.Answered(SendResult result) -> delivery -> delivery.onLookUp(result, now, retries);
            case Call.Held(String cause) -> hold(leased, cause);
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

    /// Looks at the version again when the delivery is locked. [QuietHoursChanged] sees to any later change.
    private Consumer<Delivery> keepQuiet(Delivery leased, Preferences wishes, Instant until) {
        logWait(leased, until, "quiet hours", Level.INFO);
        return delivery -> {
            var changed = preferences.latest(wishes.userId()).version() != wishes.version();
            delivery.putOff(changed ? clock.instant() : until);
        };
    }

    /// This repeats for as long as the provider is guarded.
    private Consumer<Delivery> hold(Delivery leased, String cause) {
        var until = clock.instant().plus(settings.hold());
        logWait(leased, until, cause, Level.DEBUG);
        return delivery -> delivery.putOff(until);
    }

    private static void logWait(Delivery leased, Instant dueAt, String cause, Level level) {
        LOG.atLevel(level)
                .addKeyValue("deliveryId", leased.getId())
                .addKeyValue("cause", cause)
                .addKeyValue("dueAt", dueAt)
                .log("{} waits until {}: {}", leased.notice().inWords(), dueAt, cause);
    }
}
