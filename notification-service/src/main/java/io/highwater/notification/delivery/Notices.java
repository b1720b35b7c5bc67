package io.highwater.notification.delivery;

import io.highwater.contracts.orders.OrderEvent;
import io.highwater.notification.preferences.Preferences;
import io.highwater.notification.template.Templates;
import io.highwater.notification.template.Text;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.TraceContext;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Addresses and words a message as the user's preferences say.
@Component
class Notices {
    private final Templates templates;
    private final TraceContext traces;
    private final Clock clock;

    Notices(Templates templates, TraceContext traces, Clock clock) {
        this.templates = templates;
        this.traces = traces;
        this.clock = clock;
    }

    /// One for each channel on which the user wants to hear of the event first.
    List<Notice> about(OrderEvent event, Envelope envelope, Preferences wishes) {
        if (!wishes.wants(MessageTypes.nameOf(envelope.type()))) {
            return List.of();
        }
        var json = JsonMapper.shared().writeValueAsString(event);
        var text = templates.about(event, wishes.choices().language());
        var traceparent = Objects.requireNonNullElse(traces.current().traceparent(), envelope.traceparent());
        return wishes.choices().channelsExcept(Set.of()).stream()
                .map(channel -> new Notice(
                        envelope.id(),
                        envelope.type(),
                        json,
                        event.orderId(),
                        event.userId(),
                        channel,
                        wishes.address(channel).orElseThrow(),
                        text,
                        traceparent,
                        clock.instant()))
                .toList();
    }

    /// With the address and in the language that the user has now; an equal one when neither has changed.
    Notice updated(Notice notice, Preferences wishes) {
        return notice.with(
                wishes.addressInPlaceOf(notice.address(), notice.channel()),
                textIn(wishes.choices().language(), notice));
    }

    private Text textIn(String language, Notice notice) {
        if (language.equals(notice.text().language()) || notice.event().isEmpty()) {
            return notice.text();
        }
        return Stream.of(OrderEvent.class.getPermittedSubclasses())
                .filter(type -> MessageTypes.of(type).equals(Optional.of(notice.eventType())))
                .map(type -> (OrderEvent) JsonMapper.shared().readValue(notice.event(), type))
                .map(event -> templates.about(event, language))
                .findAny()
                .orElse(notice.text());
    }
}
