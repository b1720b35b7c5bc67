package io.highwater.console.shop.orders;

import io.highwater.console.chain.Timeline;
import io.highwater.console.chain.Timeline.Moment;
import io.highwater.console.kafka.record.Message;
import io.highwater.console.saga.Saga;
import io.highwater.console.shop.Notification;
import io.highwater.console.shop.Shop;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Merges an order's records, its sagas' decisions and its provider calls into one timeline.
record OrderTimeline(List<Saga> sagas, List<Notification> notifications) {
    /// Saga timeline entries that duplicate a Kafka record.
    private static final Set<String> ECHOES =
            Set.of("STARTED", "COMMAND_SENT", "STEP_SUCCEEDED", "STEP_REFUSED", "STEP_COMPENSATED");

    Stream<Instant> times() {
        return ofServices(Set.of()).map(Moment::at);
    }

    Timeline with(List<Message> records) {
        return Timeline.of(
                records, ofServices(records.isEmpty() ? Set.of() : ECHOES).toList());
    }

    private Stream<Moment> ofServices(Set<String> leftOut) {
        return Stream.concat(
                sagas.stream()
                        .flatMap(saga -> saga.timeline().stream())
                        .filter(entry -> !leftOut.contains(entry.what()))
                        .map(OrderTimeline::moment),
                notifications.stream().flatMap(told -> told.attempts().stream().map(attempt -> moment(told, attempt))));
    }

    private static Moment moment(Saga.Entry entry) {
        String detail = Stream.of(
                        entry.step(), entry.actor().equals("saga") ? "" : "by " + entry.actor(), entry.detail())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
        String what = entry.what().equals("TURNED_BACK") ? "COMPENSATES" : entry.what();
        String title = "Saga: " + what.replace('_', ' ').toLowerCase(Locale.ROOT);
        return new Moment(entry.what() + entry.step() + entry.at(), entry.at(), Shop.SAGAS, title, detail, "", null);
    }

    private static Moment moment(Notification told, Notification.Attempt attempt) {
        boolean isSent = attempt.outcome().equals("SENT");
        return new Moment(
                told.deliveryId() + "-" + attempt.number(),
                attempt.at(),
                Shop.NOTIFICATIONS,
                told.channel() + (isSent ? " sent" : " failed"),
                isSent ? told.type() : attempt.cause(),
                told.eventId(),
                null);
    }
}
