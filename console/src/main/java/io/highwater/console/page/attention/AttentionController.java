package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.Audit;
import io.highwater.console.kafka.Brokers;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.Readings;
import io.highwater.console.settings.ConsoleSettings;
import io.highwater.console.shop.Notifications;
import io.highwater.console.shop.Sagas;
import java.time.Duration;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Everything that needs attention, each kind from its own source.
@Controller
final class AttentionController {
    private final Sagas sagas;
    private final Notifications notifications;
    private final DeadLetters letters;
    private final Groups groups;
    private final Brokers brokers;
    private final Audit audit;
    private final Readings readings;
    private final Duration tooLong;

    AttentionController(
            Sagas sagas,
            Notifications notifications,
            DeadLetters letters,
            Groups groups,
            Brokers brokers,
            Audit audit,
            Readings readings,
            ConsoleSettings settings) {
        this.sagas = sagas;
        this.notifications = notifications;
        this.letters = letters;
        this.groups = groups;
        this.brokers = brokers;
        this.audit = audit;
        this.readings = readings;
        this.tooLong = settings.attentionAfter();
    }

    /// @param redriven the outcome of the action that has led here
    @GetMapping("/attention")
    ModelAndView show(Operator operator, @RequestParam(defaultValue = "0") int redriven) {
        return new ModelAndView(
                "attention/overview",
                Map.of(
                        "sagas", readings.start(() -> sagas.stuck(operator, tooLong), "stuck sagas"),
                        "letters", readings.start(letters::all, "dead letters"),
                        "parked", readings.start(() -> notifications.parked(operator), "parked"),
                        "lagging", readings.start(() -> groups.lagging(tooLong), "lagging groups"),
                        "cluster", readings.start(brokers::describe, "cluster"),
                        "audit", readings.start(audit::latest, "audit"),
                        "tooLong", tooLong,
                        "redriven", redriven));
    }
}
