package io.highwater.console.page.cluster;

import io.highwater.console.kafka.Partition;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.record.Query;
import io.highwater.console.kafka.record.RecordSearch;
import io.highwater.console.kafka.record.Records;
import io.highwater.console.kafka.record.Start;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Readings;
import io.highwater.console.web.Choice;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Lists and searches the records of a topic.
@Controller
@RequestMapping("/cluster/topics/{topic}/records")
final class RecordsController {
    private final Topics topics;
    private final Records records;
    private final RecordSearch search;
    private final Readings readings;

    /// The submitted values of the search form.
    record Form(String partition, String offset, String time, String text, Query.Part part) {
        List<Choice> parts() {
            return Choice.among(Stream.of(Query.Part.values()).map(Enum::name).toList(), part.name());
        }
    }

    RecordsController(Topics topics, Records records, RecordSearch search, Readings readings) {
        this.search = search;
        this.topics = topics;
        this.records = records;
        this.readings = readings;
    }

    /// Lists or searches records. By default, a listing shows the end and a search starts at the beginning.
    ///
    /// @param q the string to search for, or empty
    /// @param cursor where to resume a search
    /// @param time a local time in `zone`, such as `2026-01-31T08:00`
    @GetMapping
    ModelAndView list(
            @PathVariable String topic,
            @RequestParam Optional<Integer> partition,
            @RequestParam Optional<Long> offset,
            @RequestParam Optional<Long> before,
            @RequestParam(defaultValue = "") String time,
            @RequestParam(defaultValue = "UTC") String zone,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "ANYWHERE") Query.Part in,
            @RequestParam(defaultValue = "") String cursor) {
        var starts = new ArrayList<Start>();
        offset.map(RecordsController::valid).map(Start.At::new).ifPresent(starts::add);
        before.map(RecordsController::valid).map(Start.Before::new).ifPresent(starts::add);
        if (!time.isEmpty()) {
            starts.add(new Start.Since(instant(time, zone)));
        }
        if (starts.size() > 1) {
            throw ProblemException.invalid("Give either an offset or a time.");
        }
        Supplier<List<Partition>> chosen = () -> partition
                .map(number -> List.of(partition(topic, number)))
                .orElseGet(() -> topics.get(topic).partitions());
        var form = new Form(
                partition.map(String::valueOf).orElse(""),
                offset.map(String::valueOf).orElse(""),
                time,
                q,
                in);
        var page = new ModelAndView("cluster/topics/records", Map.of("topic", topic, "form", form));
        if (!q.isEmpty()) {
            Start start = starts.isEmpty() ? new Start.At(0) : starts.getFirst();
            var query = new Query(q, in);
            var hits = readings.start(
                    () -> search.find(chosen.get(), start, query, cursor),
                    "hits",
                    topic,
                    partition,
                    start,
                    query,
                    cursor);
            return page.addObject("hits", hits.required());
        }
        Start start = starts.isEmpty() ? Start.END : starts.getFirst();
        var found = readings.start(() -> records.read(chosen.get(), start), "records", topic, partition, start);
        return page.addObject("records", found.required()).addObject("isBackwards", start instanceof Start.Before);
    }

    /// Returns a record's value as an attachment, so that no browser interprets it.
    @GetMapping("/{partition}/{offset}")
    ResponseEntity<byte[]> value(@PathVariable String topic, @PathVariable int partition, @PathVariable long offset) {
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=record-%s-%s.bin".formatted(partition, offset))
                .body(records.value(partition(topic, partition), valid(offset)));
    }

    private Partition partition(String topic, int number) {
        var all = topics.get(topic).partitions();
        return all.stream()
                .filter(partition -> partition.id().partition() == number)
                .findAny()
                .orElseThrow(() ->
                        ProblemException.missing("This topic has the partitions 0 to %s.".formatted(all.size() - 1)));
    }

    private static long valid(long offset) {
        if (offset < 0) {
            throw ProblemException.invalid("An offset is 0 or more.");
        }
        return offset;
    }

    private static Instant instant(String time, String zone) {
        try {
            return Instant.ofEpochMilli(LocalDateTime.parse(time)
                    .atZone(ZoneId.of(zone))
                    .toInstant()
                    .toEpochMilli());
        } catch (DateTimeException | ArithmeticException _) {
            throw ProblemException.invalid("Give a time such as 2026-01-31T08:00, and a zone such as Europe/Paris.");
        }
    }
}
