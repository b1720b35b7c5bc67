package io.highwater.notification.delivery;

import io.highwater.notification.preferences.Preferences;
import io.highwater.notification.template.MessageText;
import io.highwater.notification.template.TemplateRenderer;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Creates notifications with the address and the language of the user's preferences.
@Component
public class NotificationFactory {
    private final TemplateRenderer templates;
    private final Clock clock;

    NotificationFactory(TemplateRenderer templates, Clock clock) {
        this.templates = templates;
        this.clock = clock;
    }

    /// Creates a notification per enabled channel, or only the first of a channel order; none if opted out.
    public List<Notification> create(CustomerEvent event, Envelope envelope, Preferences userPreferences) {
        if (!userPreferences.wants(MessageTypes.nameOf(envelope.type()))) {
            return List.of();
        }
        var json = JsonMapper.shared().writeValueAsString(event.payload());
        var text = templates.render(event.payload(), userPreferences.choices().language());
        return userPreferences.choices().channelsExcept(Set.of()).stream()
                .map(channel -> new Notification(
                        envelope.id(),
                        envelope.type(),
                        json,
                        event.orderId(),
                        event.userId(),
                        channel,
                        userPreferences.address(channel).orElseThrow(),
                        text,
                        envelope.traceparent(),
                        clock.instant()))
                .toList();
    }

    /// Returns the notification with the user's current address and language; an equal one if neither has changed.
    public Notification updated(Notification notification, Preferences userPreferences) {
        return notification.with(
                userPreferences.addressInPlaceOf(notification.address(), notification.channel()),
                textIn(userPreferences.choices().language(), notification));
    }

    private MessageText textIn(String language, Notification notification) {
        if (language.equals(notification.text().language())
                || notification.event().isEmpty()) {
            return notification.text();
        }
        return TemplateRenderer.TYPES.stream()
                .filter(type -> MessageTypes.of(type).equals(Optional.of(notification.eventType())))
                .map(type -> JsonMapper.shared().readValue(notification.event(), type))
                .map(event -> templates.render(event, language))
                .findAny()
                .orElse(notification.text());
    }
}
