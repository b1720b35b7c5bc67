package io.highwater.console.page.relay;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.flow.Observer;
import io.highwater.console.reading.Readings;
import io.highwater.console.service.RelayClient;
import io.highwater.console.web.Formats;
import io.highwater.console.web.RequiresService;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Shows the relay's sources and quarantine. Each action first prompts for a reason.
@Controller
@RequestMapping("/relay")
@RequiresService(ServiceCatalog.RELAY)
final class RelayController {
    private static final String BACK = "redirect:/relay";

    private final RelayClient relay;
    private final Observer observer;
    private final AuditLog audit;
    private final Readings readings;

    record Named(String name, RelayClient.Source source) {
        String lagInLog() {
            Long bytes = source.lagBytes();
            return bytes == null ? "not known" : Formats.size(bytes);
        }
    }

    RelayController(RelayClient relay, Observer observer, AuditLog audit, Readings readings) {
        this.relay = relay;
        this.observer = observer;
        this.audit = audit;
        this.readings = readings;
    }

    /// @param rows how many rows of the quarantine to show, which the relay limits to 1,000
    @GetMapping
    ModelAndView show(Operator operator, @RequestParam(defaultValue = "50") int rows) {
        var quarantine = readings.start(() -> relay.quarantine(operator, rows), "quarantine", rows);
        var sources = observer.sources(operator);
        var named = sources.orElse(Map.of()).entrySet().stream()
                .map(source -> new Named(source.getKey(), source.getValue()))
                .toList();
        return new ModelAndView("relay/overview", Map.of("sources", sources, "named", named, "quarantine", quarantine));
    }

    @GetMapping("/sources/{source}/{path}")
    ModelAndView askAboutSource(@PathVariable String source, @PathVariable String path) {
        return question(RelayAction.among(RelayAction.ON_SOURCES, path), "source", source);
    }

    @PostMapping("/sources/{source}/{path}")
    String actOnSource(
            Submission form, @PathVariable String source, @PathVariable String path, @RequestParam String reason) {
        var action = RelayAction.among(RelayAction.ON_SOURCES, path);
        audit.run(
                form,
                "%s the relay's source %s".formatted(action.label(), source),
                new Reason(reason),
                () -> relay.act(form.operator(), source, Map.of("action", path)));
        return BACK;
    }

    /// Prompts for a reason. The row's id is a query parameter because it can be any string.
    @GetMapping("/quarantine/{path}")
    ModelAndView askAboutRow(@RequestParam String id, @PathVariable String path) {
        return question(RelayAction.among(RelayAction.ON_ROWS, path), "quarantined row", id);
    }

    @PostMapping("/quarantine/{path}")
    String actOnRow(Submission form, @RequestParam String id, @PathVariable String path, @RequestParam String reason) {
        var action = RelayAction.among(RelayAction.ON_ROWS, path);
        audit.run(
                form,
                "%s the quarantined row %s".formatted(action.label(), id),
                new Reason(reason),
                () -> relay.decide(
                        form.operator(),
                        id,
                        Map.of(
                                "action",
                                path,
                                "reason",
                                reason,
                                "operator",
                                form.operator().name())));
        return BACK;
    }

    private static ModelAndView question(RelayAction action, String kind, String subject) {
        return new ModelAndView("relay/action", Map.of("action", action, "kind", kind, "subject", subject));
    }
}
