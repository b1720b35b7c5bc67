package io.highwater.console.page.orders;

import io.highwater.console.kafka.record.Message;
import io.highwater.console.shop.Notification;
import io.highwater.console.shop.Saga;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Merges the records of an order, the decisions of its sagas and the calls of providers into one list.
record Timeline(List<Saga> sagas, List<Notification> notifications) {
    /// Entries of a saga that say the same as a record.
    private static final Set<String> ECHOES =
            Set.of("STARTED", "COMMAND_SENT", "STEP_SUCCEEDED", "STEP_REFUSED", "STEP_COMPENSATED");

    /// Something that a service did.
    ///
    /// @param key     stays the same while the page is updated
    /// @param causeId the `ce_id` of the event that led to it, or ""
    record Moment(
            String key,
            Instant at,
            String service,
            String title,
            String detail,
            String causeId,
            @Nullable Message message) {}

    /// A moment with the bar that leads to it from its cause, in percent of the whole time.
    record Row(Moment moment, Duration elapsed, long barStart, long barEnd) {}

    Stream<Instant> times() {
        return ofServices(Set.of()).map(Moment::at);
    }

    List<Row> with(List<Message> records) {
        var moments = Stream.concat(
                        records.stream().map(Timeline::moment), ofServices(records.isEmpty() ? Set.of() : ECHOES))
                .sorted(Comparator.comparing(Moment::at))
                .toList();
        var causes = new HashMap<String, Instant>();
        records.forEach(record -> causes.putIfAbsent(record.header("ce_id"), record.at()));
        causes.remove("");
        return moments.stream()
                .map(moment -> row(
                        moment,
                        causes.getOrDefault(moment.causeId, moment.at),
                        moments.getFirst().at,
                        moments.getLast().at))
                .toList();
    }

    private static Row row(Moment moment, Instant caused, Instant begin, Instant end) {
        long wholeMs = Math.max(1, begin.until(end).toMillis());
        Duration elapsed = begin.until(moment.at);
        return new Row(
                moment, elapsed, 100 * begin.until(caused).toMillis() / wholeMs, 100 * elapsed.toMillis() / wholeMs);
    }

    private Stream<Moment> ofServices(Set<String> leftOut) {
        return Stream.concat(
                sagas.stream()
                        .flatMap(saga -> saga.timeline().stream())
                        .filter(entry -> !leftOut.contains(entry.what()))
                        .map(Timeline::moment),
                notifications.stream().flatMap(told -> told.attempts().stream().map(attempt -> moment(told, attempt))));
    }

    private static Moment moment(Message record) {
        String service = record.header("ce_source").replaceFirst("^/", "");
        String detail = record.cause().isEmpty() ? "" : "dead letter: " + record.cause();
        return new Moment(
                record.place(), record.at(), service, record.type(), detail, record.header("ce_causationid"), record);
    }

    private static Moment moment(Saga.Entry entry) {
        String detail = Stream.of(
                        entry.step(), entry.actor().equals("saga") ? "" : "by " + entry.actor(), entry.detail())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
        String title = "Saga: " + entry.what().replace('_', ' ').toLowerCase(Locale.ROOT);
        return new Moment(entry.what() + entry.at(), entry.at(), "saga-orchestrator", title, detail, "", null);
    }

    private static Moment moment(Notification told, Notification.Attempt attempt) {
        boolean isSent = attempt.outcome().equals("SENT");
        return new Moment(
                told.deliveryId() + "-" + attempt.number(),
                attempt.at(),
                "notification-service",
                told.channel() + (isSent ? " sent" : " failed"),
                isSent ? told.type() : attempt.cause(),
                told.eventId(),
                null);
    }
}
