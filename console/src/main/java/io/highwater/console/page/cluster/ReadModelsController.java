package io.highwater.console.page.cluster;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Reading;
import io.highwater.console.reading.Readings;
import io.highwater.console.service.ReadModelClient;
import io.highwater.console.service.ServiceClients;
import io.highwater.console.settings.ServiceAddresses;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Shows the services' read models with their progress, and replays one after a prompt for the reason.
@Controller
@RequestMapping("/cluster/read-models")
final class ReadModelsController {
    private final Map<String, ReadModelClient> clients = new TreeMap<>();
    private final AuditLog audit;
    private final Readings readings;

    record OfService(String service, Reading<ReadModelClient.Report> report) {}

    ReadModelsController(ServiceClients services, ServiceAddresses addresses, AuditLog audit, Readings readings) {
        this.audit = audit;
        this.readings = readings;
        ServiceCatalog.current().consumersWithDatabase().stream()
                .filter(addresses.services()::contains)
                .forEach(service -> clients.put(service, services.client(ReadModelClient.class, service, "")));
    }

    @GetMapping
    ModelAndView list(Operator operator) {
        var services = clients.keySet().stream()
                .map(service -> new OfService(
                        service, readings.start(() -> clientOf(service).list(operator), "read models", service)))
                .toList();
        boolean hasNone = services.stream()
                .map(each -> each.report().content())
                .allMatch(report -> report != null && report.readModels().isEmpty());
        return new ModelAndView("cluster/models/list", Map.of("services", services, "hasNone", hasNone));
    }

    /// The group is a query parameter because it can be any string.
    @GetMapping("/replay")
    ModelAndView ask(Operator operator, @RequestParam String service, @RequestParam String group) {
        var model = clientOf(service).list(operator).readModels().stream()
                .filter(it -> it.group().equals(group))
                .findFirst()
                .orElseThrow(() -> ProblemException.missing("This service has no such read model."));
        return new ModelAndView("cluster/models/replay", Map.of("model", model));
    }

    @PostMapping("/replay")
    String replay(
            Submission form,
            @RequestParam String service,
            @RequestParam String group,
            @RequestParam int generation,
            @RequestParam(defaultValue = "false") boolean acceptMissingRecords,
            @RequestParam String reason) {
        var request = new ReadModelClient.Request(
                group,
                String.valueOf(generation),
                form.operator().name(),
                reason,
                String.valueOf(acceptMissingRecords));
        audit.run(
                form,
                "Replay the read model " + group + (acceptMissingRecords ? ", also if records are missing" : ""),
                new Reason(reason),
                () -> clientOf(service).replay(form.operator(), request));
        return "redirect:/cluster/read-models";
    }

    private ReadModelClient clientOf(String service) {
        return Optional.ofNullable(clients.get(service))
                .orElseThrow(() -> ProblemException.missing("There is no such service with listeners."));
    }
}
