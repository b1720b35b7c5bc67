package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.deadletter.DeadLetters;
import io.highwater.console.reading.Readings;
import io.highwater.console.settings.ConsoleSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Serves the attention page, which lists everything that needs an operator, and its item count.
@Controller
final class AttentionController {
    /// How long a count is cached, so that all open pages share one collection of findings.
    private static final Duration COUNT_LIFE = Duration.ofSeconds(8);

    private final FindingsCollector collector;
    private final DeadLetters deadLetters;
    private final AuditLog audit;
    private final Readings readings;
    private final Duration tooLong;

    AttentionController(
            FindingsCollector collector,
            DeadLetters deadLetters,
            AuditLog audit,
            Readings readings,
            ConsoleSettings settings) {
        this.collector = collector;
        this.deadLetters = deadLetters;
        this.audit = audit;
        this.readings = readings;
        this.tooLong = settings.attentionAfter();
    }

    /// @param redriven how many items the preceding action redrove; `discarded` is its counterpart
    /// @param letters the ids of the dead letters of `topic` that it redrove, whose outcomes are shown
    @GetMapping("/attention")
    ModelAndView show(
            Operator operator,
            @RequestParam(defaultValue = "0") int redriven,
            @RequestParam(defaultValue = "0") int discarded,
            @RequestParam(defaultValue = "") String topic,
            @RequestParam(defaultValue = "") List<String> letters) {
        var actions = readings.latest(() -> audit.before(Long.MAX_VALUE), "audit");
        Findings findings = collector.take(operator);
        var page = new ModelAndView(
                "attention/overview",
                Map.of(
                        "findings", findings,
                        "attention", findings.count(),
                        "audit", actions,
                        "tooLong", tooLong,
                        "redriven", redriven,
                        "discarded", discarded));
        return page.addObject(
                "progress",
                letters.isEmpty()
                        ? List.of()
                        : readings.latest(() -> deadLetters.progressOf(topic, letters), "redrive", topic, letters));
    }

    /// @param before an offset in the audit's topic
    @GetMapping("/attention/audit")
    ModelAndView audit(@RequestParam(defaultValue = "" + Long.MAX_VALUE) long before) {
        var entries = readings.start(() -> audit.before(Math.max(0, before)), "audit", before);
        return new ModelAndView("attention/audit", "audit", entries);
    }

    /// Renders the count that the script of every page polls.
    @GetMapping("/attention/count")
    ModelAndView count(Operator operator) {
        long count = collector
                .countWithin(COUNT_LIFE)
                .orElseGet(() -> collector.take(operator).count());
        return new ModelAndView("shared/count", "attention", count);
    }
}
