package io.highwater.console.page.orders;

import io.highwater.console.kafka.record.Message;
import io.highwater.console.shop.Notification;
import io.highwater.console.shop.Saga;
import io.highwater.console.web.Axis;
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

    /// A moment with the bar that leads to it from its cause, in percent of the axis.
    record Row(Moment moment, Duration elapsed, String barStart, String barEnd) {}

    /// The rows under their axis.
    record Chart(List<Duration> ticks, List<Row> rows) {}

    Stream<Instant> times() {
        return ofServices(Set.of()).map(Moment::at);
    }

    Chart with(List<Message> records) {
        var moments = Stream.concat(
                        records.stream().map(Timeline::moment), ofServices(records.isEmpty() ? Set.of() : ECHOES))
                .sorted(Comparator.comparing(Moment::at))
                .toList();
        var causes = new HashMap<String, Instant>();
        records.forEach(record -> causes.putIfAbsent(record.header("ce_id"), record.at()));
        causes.remove("");
        if (moments.isEmpty()) {
            return new Chart(List.of(), List.of());
        }
        Instant begin = moments.getFirst().at;
        var axis = Axis.upTo(begin.until(moments.getLast().at).toMillis());
        return new Chart(
                axis.ticks().stream().map(Duration::ofMillis).toList(),
                moments.stream()
                        .map(moment -> row(moment, causes.getOrDefault(moment.causeId, moment.at), begin, axis))
                        .toList());
    }

    private static Row row(Moment moment, Instant caused, Instant begin, Axis axis) {
        Duration elapsed = begin.until(moment.at);
        return new Row(moment, elapsed, axis.percent(begin.until(caused).toMillis()), axis.percent(elapsed.toMillis()));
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
        String what = entry.what().equals("TURNED_BACK") ? "COMPENSATES" : entry.what();
        String title = "Saga: " + what.replace('_', ' ').toLowerCase(Locale.ROOT);
        return new Moment(
                entry.what() + entry.step() + entry.at(), entry.at(), "saga-orchestrator", title, detail, "", null);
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
