package io.highwater.notification.delivery.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryDueEvent;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.NotificationFactory;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.notification.preferences.PreferenceService;
import io.highwater.notification.preferences.Preferences;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.UuidV7;
import java.time.Clock;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Creates a delivery of each order event on each channel that the user has chosen. Nothing is sent here; that happens
/// after the commit.
@Component
@WorkerMode
public class OrderEventListener {
    private static final Logger LOG = LoggerFactory.getLogger(OrderEventListener.class);

    private final PreferenceService preferences;
    private final NotificationFactory notifications;
    private final DeliveryRepository deliveries;
    private final ApplicationEventPublisher publisher;
    private final Clock clock;

    OrderEventListener(
            PreferenceService preferences,
            NotificationFactory notifications,
            DeliveryRepository deliveries,
            ApplicationEventPublisher publisher,
            Clock clock) {
        this.preferences = preferences;
        this.notifications = notifications;
        this.deliveries = deliveries;
        this.publisher = publisher;
        this.clock = clock;
    }

    /// Does nothing for an event that was told before, or that is older than the erasure of its user.
    @KafkaListener(groupId = "notification-service", topics = Topics.ORDERS_EVENTS)
    @Transactional
    public void handle(OrderEvent event, Envelope envelope) {
        var recipient = deliveries.lockRecipient(event.userId(), envelope.id(), timeOf(event));
        if (recipient.erasedSince()) {
            AfterCommit.run(() -> LOG.info("{} is not told of {}: erased since", event.userId(), envelope.type()));
        } else if (!recipient.told()) {
            createDeliveries(event, envelope, preferences.of(event.userId(), recipient.preferencesVersion()));
        }
    }

    private void createDeliveries(OrderEvent event, Envelope envelope, Preferences userPreferences) {
        var wanted = notifications.create(event, envelope, userPreferences);
        if (wanted.isEmpty()) {
            AfterCommit.run(() -> LOG.info("{} has no channel for {}", event.userId(), envelope.type()));
            return;
        }
        wanted.forEach(notification -> deliveries.save(new Delivery(UuidV7.next(clock), notification)));
        publisher.publishEvent(new DeliveryDueEvent());
    }

    /// Not the envelope's time: an event that is published again gets a new one.
    private static Instant timeOf(OrderEvent event) {
        return switch (event) {
            case OrderPlaced placed -> placed.placedAt();
            case OrderConfirmed confirmed -> confirmed.confirmedAt();
            case OrderShipped shipped -> shipped.shippedAt();
            case OrderRejected rejected -> rejected.rejectedAt();
            case CancellationRequested requested -> requested.requestedAt();
            case ReturnRequested requested -> requested.requestedAt();
            case OrderReturned returned -> returned.returnedAt();
            case ReturnRejected rejected -> rejected.rejectedAt();
        };
    }
}
