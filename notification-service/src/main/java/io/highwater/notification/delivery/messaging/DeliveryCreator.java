package io.highwater.notification.delivery.messaging;

import io.highwater.notification.delivery.CustomerEvent;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryDueEvent;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.NotificationFactory;
import io.highwater.notification.delivery.RecipientRepository;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.notification.preferences.PreferenceService;
import io.highwater.notification.preferences.Preferences;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.UuidV7;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/// Creates a delivery of an event on each channel that the user has chosen, in the listener's transaction. Sending
/// starts after the commit.
@Component
@WorkerMode
class DeliveryCreator {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryCreator.class);

    private final RecipientRepository recipients;
    private final PreferenceService preferences;
    private final NotificationFactory notifications;
    private final DeliveryRepository deliveries;
    private final ApplicationEventPublisher publisher;
    private final Clock clock;

    DeliveryCreator(
            RecipientRepository recipients,
            PreferenceService preferences,
            NotificationFactory notifications,
            DeliveryRepository deliveries,
            ApplicationEventPublisher publisher,
            Clock clock) {
        this.recipients = recipients;
        this.preferences = preferences;
        this.notifications = notifications;
        this.deliveries = deliveries;
        this.publisher = publisher;
        this.clock = clock;
    }

    /// Creates the deliveries, unless the event already has some or predates the erasure of its user.
    void create(CustomerEvent event, Envelope envelope) {
        var user = event.userId();
        var recipient = recipients.lock(user, envelope.id(), event.time());
        if (recipient.erasedSince()) {
            AfterCommit.run(() ->
                    LOG.info("{} is not notified of {}: the user was erased after the event", user, envelope.type()));
        } else if (!recipient.alreadyNotified()) {
            create(event, envelope, preferences.of(user, recipient.preferencesVersion()));
        }
    }

    private void create(CustomerEvent event, Envelope envelope, Preferences userPreferences) {
        var wanted = notifications.create(event, envelope, userPreferences);
        if (wanted.isEmpty()) {
            AfterCommit.run(() -> LOG.info("{} has no channel for {}", event.userId(), envelope.type()));
            return;
        }
        wanted.forEach(notification -> deliveries.save(new Delivery(UuidV7.next(clock), notification)));
        publisher.publishEvent(new DeliveryDueEvent());
    }
}
