package io.highwater.console.page.chain;

import io.highwater.console.access.Operator;
import io.highwater.console.chain.ChainQuery;
import io.highwater.console.chain.Chains;
import io.highwater.console.chain.Timeline;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.record.Message;
import io.highwater.console.kafka.record.Records;
import io.highwater.console.kafka.record.Start;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.SagaLists;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Shows the messages and sagas that one request caused.
@Controller
@RequestMapping("/chain")
final class ChainController {
    private final Chains chains;
    private final SagaLists sagas;
    private final Topics topics;
    private final Records records;
    private final Readings readings;

    ChainController(Chains chains, SagaLists sagas, Topics topics, Records records, Readings readings) {
        this.chains = chains;
        this.sagas = sagas;
        this.topics = topics;
        this.records = records;
        this.readings = readings;
    }

    @GetMapping(params = {"topic", "!since"})
    String ofRecord(@RequestParam String topic, @RequestParam int partition, @RequestParam long offset) {
        var where = topics.get(topic).partitions().stream()
                .filter(known -> known.id().partition() == partition)
                .toList();
        Message message = records.read(where, new Start.At(offset)).messages().stream()
                .filter(found -> found.offset() == offset)
                .findAny()
                .orElseThrow(() -> ProblemException.missing("There is no record at offset %s.".formatted(offset)));
        return "redirect:" + ChainQuery.of(message).page();
    }

    /// @param parameters holds the raw ids, which Spring's binding would split at commas
    @GetMapping(params = "since")
    ModelAndView show(
            Operator operator,
            @RequestParam Instant since,
            @RequestParam(defaultValue = "") String after,
            @RequestParam MultiValueMap<String, String> parameters) {
        var query = new ChainQuery(parameters.getOrDefault("id", List.of()), since, after);
        if (query.ids().isEmpty()) {
            throw ProblemException.invalid("Give the id of a trace or a message, or a correlation id.");
        }
        if (since.isBefore(Instant.EPOCH) || since.isAfter(Instant.now().plus(Duration.ofDays(1)))) {
            throw ProblemException.invalid("The value of 'since' is not valid.");
        }
        var events = readings.start(() -> chains.whole(query), "chain", query);
        List<Message> messages = events.orElse(Chains.Found.NOTHING).messages();
        var started = messages.stream()
                .min(Comparator.comparing(Message::at))
                .map(Chains::traceId)
                .filter(trace -> !trace.isEmpty())
                .map(trace -> sagas.ofTrace(operator, trace))
                .stream()
                .toList();
        var timeline = Timeline.of(messages, List.of());
        return new ModelAndView(
                "chain", Map.of("chain", query, "started", started, "events", events, "timeline", timeline));
    }
}
