package io.highwater.notification.delivery;

import io.highwater.contracts.Topics;
import io.highwater.contracts.notifications.DeliveryFailed;
import io.highwater.contracts.notifications.DeliveryParked;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.delivery.Deliveries.ChannelStatus;
import io.highwater.notification.preferences.Choices;
import io.highwater.notification.preferences.UserPreferences;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.UuidV7;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Announces a delivery where others go on from here, and turns to the user's next channel when this one is of no
/// use.
@Component
class Consequences {
    private final Deliveries deliveries;
    private final UserPreferences preferences;
    private final Outbox outbox;
    private final Clock clock;

    Consequences(Deliveries deliveries, UserPreferences preferences, Outbox outbox, Clock clock) {
        this.deliveries = deliveries;
        this.preferences = preferences;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// A refusal is not final when the user has corrected the address since. Any other result stays as it is.
    SendResult meaningOf(SendResult result, Notice notice) {
        if (result instanceof SendResult.Permanent(String cause)) {
            var wishes = preferences.latest(notice.userId());
            if (!wishes.addressInPlaceOf(notice.address(), notice.channel()).equals(notice.address())) {
                return new SendResult.Retryable(cause + ", at the former address");
            }
        }
        return result;
    }

    /// Of an attempt, in the transaction that stores it.
    void of(Delivery delivery) {
        switch (delivery.status()) {
            case DEAD_LETTERED -> announce(delivery, Topics.NOTIFICATIONS_DLQ, failed(delivery));
            case PARKED -> {
                announce(delivery, Topics.NOTIFICATIONS_PARKED, parked(delivery));
                turnToNextChannel(delivery);
            }
            case UNDELIVERABLE -> turnToNextChannel(delivery);
            case PENDING, RETRYING, SENT -> {
                // The row says it all.
            }
        }
    }

    /// For users with an order of channels, and for those who have switched this one off.
    private void turnToNextChannel(Delivery delivery) {
        var notice = delivery.notice();
        var wishes = preferences.latest(notice.userId());
        var hasOrder = !wishes.choices().channelOrder().isEmpty();
        if (wishes.wants(notice.eventName())
                && (hasOrder || delivery.history().getLast().wasDropped())) {
            for (var next : nextChannels(notice.eventId(), wishes.choices())) {
                var address = wishes.address(next).orElseThrow();
                deliveries.save(new Delivery(UuidV7.next(clock), notice.on(next, address, clock.instant())));
            }
        }
    }

    /// None when the news has arrived, and none that has a delivery of it already, as after a redrive.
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

    private void announce(Delivery delivery, String topic, Object event) {
        var notice = delivery.notice();
        outbox.append(OutboxMessage.of(topic, notice.userId(), event)
                .withSubject(delivery.getId().toString())
                .withCorrelationId(notice.orderId().toString())
                .withCausationId(notice.eventId()));
    }

    private static DeliveryFailed failed(Delivery delivery) {
        var notice = delivery.notice();
        var last = delivery.history().getLast();
        return new DeliveryFailed(
                delivery.getId(),
                notice.orderId(),
                notice.userId(),
                notice.channel().name(),
                last.number(),
                last.cause(),
                delivery.dueAt());
    }

    private DeliveryParked parked(Delivery delivery) {
        var notice = delivery.notice();
        return new DeliveryParked(
                delivery.getId(),
                notice.orderId(),
                notice.userId(),
                notice.channel().name(),
                delivery.history().stream().map(Attempt::cause).toList(),
                clock.instant());
    }
}
