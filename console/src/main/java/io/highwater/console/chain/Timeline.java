package io.highwater.console.chain;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.kafka.record.Message;
import io.highwater.console.web.Axis;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The actions of services, as rows under a time axis.
public record Timeline(List<Duration> ticks, List<Row> rows) {
    /// The number of service colours in the style sheet.
    private static final int COLOURS = 5;

    /// One action of a service.
    ///
    /// @param key identifies the row across page updates
    /// @param causeId the `ce_id` of the event that caused the action, or empty
    public record Moment(
            String key,
            Instant at,
            String service,
            String title,
            String detail,
            String causeId,
            @Nullable Message message) {
        /// Returns the service's colour number, from 1, or 0 if the catalog has no database for it.
        public int colour() {
            var catalog = ServiceCatalog.current();
            return catalog.find(service)
                    .map(known -> catalog.databases().indexOf(known.database()) % COLOURS + 1)
                    .orElse(0);
        }
    }

    /// A moment and the bar from its cause to it. The bar's ends are percentages of the axis.
    public record Row(Moment moment, Duration elapsed, String barStart, String barEnd) {}

    /// @param others moments that have no Kafka record
    public static Timeline of(List<Message> records, List<Moment> others) {
        var moments = Stream.concat(records.stream().map(Timeline::moment), others.stream())
                .sorted(Comparator.comparing(Moment::at))
                .toList();
        var causes = new HashMap<String, Instant>();
        records.forEach(record -> causes.putIfAbsent(record.header("ce_id"), record.at()));
        causes.remove("");
        if (moments.isEmpty()) {
            return new Timeline(List.of(), List.of());
        }
        Instant begin = moments.getFirst().at;
        var axis = Axis.upTo(begin.until(moments.getLast().at).toMillis());
        return new Timeline(
                axis.ticks().stream().map(Duration::ofMillis).toList(),
                moments.stream()
                        .map(moment -> row(moment, causes.getOrDefault(moment.causeId, moment.at), begin, axis))
                        .toList());
    }

    private static Row row(Moment moment, Instant caused, Instant begin, Axis axis) {
        Duration elapsed = begin.until(moment.at);
        return new Row(moment, elapsed, axis.percent(begin.until(caused).toMillis()), axis.percent(elapsed.toMillis()));
    }

    private static Moment moment(Message record) {
        String detail = record.cause().isEmpty() ? "" : "dead letter: " + record.cause();
        return new Moment(
                record.place(),
                record.at(),
                record.sender(),
                record.type(),
                detail,
                record.header("ce_causationid"),
                record);
    }
}
