package io.highwater.console.page.breakit;

import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.kafka.Brokers;
import io.highwater.console.processes.Processes;
import io.highwater.console.reading.Readings;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Serves the "Break it" page, which has buttons to kill and start processes next to the cluster's state.
@Controller
@RequestMapping("/break")
final class BreakItController {
    private static final Reason EXPERIMENT = new Reason("Break it");
    private static final String BACK = "redirect:/break";

    private final Processes processes;
    private final Brokers brokers;
    private final AuditLog audit;
    private final Readings readings;

    BreakItController(Processes processes, Brokers brokers, AuditLog audit, Readings readings) {
        this.processes = processes;
        this.brokers = brokers;
        this.audit = audit;
        this.readings = readings;
    }

    @GetMapping
    ModelAndView show() {
        return new ModelAndView(
                "break",
                Map.of(
                        "processes", readings.start(processes::all, "processes"),
                        "cluster", readings.start(brokers::describe, "cluster")));
    }

    @PostMapping("/{name}/kill")
    String kill(
            Submission form,
            @PathVariable String name,
            @RequestParam long pid,
            @RequestParam(defaultValue = "false") boolean keepDown) {
        audit.run(
                form,
                "Kill " + name + (keepDown ? " and keep it down" : ""),
                EXPERIMENT,
                () -> processes.kill(name, pid, keepDown));
        return BACK;
    }

    @PostMapping("/{name}/start")
    String start(Submission form, @PathVariable String name) {
        audit.run(form, "Start " + name, EXPERIMENT, () -> processes.start(name));
        return BACK;
    }
}
