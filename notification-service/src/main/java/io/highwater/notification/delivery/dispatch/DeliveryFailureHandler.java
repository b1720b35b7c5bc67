package io.highwater.notification.delivery.dispatch;

import io.highwater.contracts.Topics;
import io.highwater.contracts.notifications.DeliveryFailed;
import io.highwater.contracts.notifications.DeliveryParked;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.delivery.Attempt;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.DeliveryRepository.ChannelStatus;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.Notification;
import io.highwater.notification.preferences.Choices;
import io.highwater.notification.preferences.PreferenceService;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.UuidV7;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Publishes the events of dead-lettered and parked deliveries, and falls back to the user's next channel.
@Component
class DeliveryFailureHandler {
    private final DeliveryRepository deliveries;
    private final PreferenceService preferences;
    private final Outbox outbox;
    private final Clock clock;

    DeliveryFailureHandler(DeliveryRepository deliveries, PreferenceService preferences, Outbox outbox, Clock clock) {
        this.deliveries = deliveries;
        this.preferences = preferences;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Turns a permanent failure into a retryable one if the user has since changed the address.
    SendResult reclassify(SendResult result, Notification notification) {
        if (result instanceof SendResult.Permanent(String cause)) {
            var userPreferences = preferences.latest(notification.userId());
            if (!userPreferences
                    .addressInPlaceOf(notification.address(), notification.channel())
                    .equals(notification.address())) {
                return new SendResult.Retryable(cause + ", at the former address");
            }
        }
        return result;
    }

    /// Publishes a failure or falls back to the next channel, in the transaction that stores the attempt.
    void handle(Delivery delivery) {
        switch (delivery.status()) {
            case DEAD_LETTERED -> publish(delivery, Topics.NOTIFICATIONS_DLQ, failed(delivery));
            case PARKED -> {
                publish(delivery, Topics.NOTIFICATIONS_PARKED, parked(delivery));
                fallBackToNextChannel(delivery);
            }
            case UNDELIVERABLE -> fallBackToNextChannel(delivery);
            case PENDING, RETRYING, SENT -> {
                // These statuses need neither an event nor a fallback.
            }
        }
    }

    /// Creates deliveries on the next channels if the user has a channel order or has disabled this channel.
    private void fallBackToNextChannel(Delivery delivery) {
        var notification = delivery.notification();
        var userPreferences = preferences.latest(notification.userId());
        var hasOrder = !userPreferences.choices().channelOrder().isEmpty();
        if (userPreferences.wants(notification.eventName())
                && (hasOrder || delivery.history().getLast().wasDropped())) {
            for (var next : nextChannels(notification.eventId(), userPreferences.choices())) {
                var address = userPreferences.address(next).orElseThrow();
                deliveries.save(new Delivery(UuidV7.next(clock), notification.on(next, address, clock.instant())));
            }
        }
    }

    /// Returns the fallback channels that have no delivery of the event yet, or none if any delivery was sent.
    private List<Channel> nextChannels(String eventId, Choices choices) {
        var used = deliveries.findChannels(eventId);
        if (used.stream().anyMatch(each -> each.status() == DeliveryStatus.SENT)) {
            return List.of();
        }
        var failed = used.stream()
                .filter(each -> each.status().hasEnded())
                .map(ChannelStatus::channel)
                .collect(Collectors.toSet());
        return choices.channelsExcept(failed).stream()
                .filter(next -> used.stream().noneMatch(each -> each.channel() == next))
                .toList();
    }

    private void publish(Delivery delivery, String topic, Object event) {
        var notification = delivery.notification();
        outbox.append(OutboxMessage.of(topic, notification.userId(), event)
                .withSubject(delivery.getId().toString())
                .withCorrelationId(notification.orderId().toString())
                .withCausationId(notification.eventId()));
    }

    private static DeliveryFailed failed(Delivery delivery) {
        var notification = delivery.notification();
        var last = delivery.history().getLast();
        return new DeliveryFailed(
                delivery.getId(),
                notification.orderId(),
                notification.userId(),
                notification.channel().name(),
                last.number(),
                last.cause(),
                delivery.dueAt());
    }

    private DeliveryParked parked(Delivery delivery) {
        var notification = delivery.notification();
        return new DeliveryParked(
                delivery.getId(),
                notification.orderId(),
                notification.userId(),
                notification.channel().name(),
                delivery.history().stream().map(Attempt::cause).toList(),
                clock.instant());
    }
}
