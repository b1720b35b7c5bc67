package io.highwater.notification.delivery;

import io.highwater.contracts.orders.OrderEvent;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.preferences.UserPreferences;
import io.highwater.notification.template.Templates;
import io.highwater.notification.template.Text;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.TraceContext;
import io.highwater.outbox.UuidV7;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Use case: an order event becomes a delivery on each channel that the user wants to hear of it on. Nothing is sent
/// here; that happens after the commit.
@Service
public class NotifyUser {
    private static final Logger LOG = LoggerFactory.getLogger(NotifyUser.class);

    private final UserPreferences preferences;
    private final Templates templates;
    private final Deliveries deliveries;
    private final TraceContext traces;
    private final ApplicationEventPublisher publisher;
    private final Clock clock;

    NotifyUser(
            UserPreferences preferences,
            Templates templates,
            Deliveries deliveries,
            TraceContext traces,
            ApplicationEventPublisher publisher,
            Clock clock) {
        this.preferences = preferences;
        this.templates = templates;
        this.deliveries = deliveries;
        this.traces = traces;
        this.publisher = publisher;
        this.clock = clock;
    }

    /// Does nothing for an event that was told before.
    @Transactional
    public void handle(OrderEvent event, Envelope envelope) {
        var wishes = preferences.of(event.userId());
        var channels = wishes.wants(MessageTypes.nameOf(envelope.type()))
                ? wishes.choices().firstChannels()
                : List.<Channel>of();
        var text = templates.about(event, wishes.choices().language());
        if (!channels.isEmpty() && deliveries.findChannels(envelope.id()).isEmpty()) {
            for (var channel : channels) {
                var address = wishes.address(channel).orElseThrow();
                deliveries.save(new Delivery(UuidV7.next(clock), notice(event, envelope, channel, address, text)));
            }
            publisher.publishEvent(new DeliveryDue());
        }
        if (channels.isEmpty()) {
            AfterCommit.run(() -> LOG.info("{} has no channel for {}", event.userId(), envelope.type()));
        }
    }

    private Notice notice(OrderEvent event, Envelope envelope, Channel channel, String address, Text text) {
        return new Notice(
                envelope.id(),
                envelope.type(),
                event.orderId(),
                event.userId(),
                channel,
                address,
                text,
                Objects.requireNonNullElse(traces.current().traceparent(), envelope.traceparent()),
                clock.instant());
    }
}
