package io.highwater.console.page.cluster;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Reading;
import io.highwater.console.reading.Readings;
import io.highwater.console.service.ScheduledMessageClient;
import io.highwater.console.service.ServiceClients;
import io.highwater.console.settings.ServiceAddresses;
import io.highwater.console.web.Choice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Lists and searches the services' scheduled messages, and acts on one after a prompt for the reason.
@Controller
@RequestMapping("/cluster/scheduled")
final class ScheduledMessagesController {
    private static final List<String> STATES = List.of("WAITING", "RECURRING", "PAUSED", "STOPPED");

    private static final Map<String, Action> ACTIONS = Map.of(
            "pause", new Action("Pause", "Nothing is sent until it is resumed."),
            "resume",
                    new Action(
                            "Resume", "A message that is due is sent. A schedule skips all that is due, and goes on."),
            "send-now",
                    new Action(
                            "Send now", "A message is sent early. A schedule sends an extra one, and keeps its times."),
            "cancel", new Action("Cancel", "It will never be sent. This cannot be undone."));

    private final Map<String, ScheduledMessageClient> clients = new TreeMap<>();
    private final AuditLog audit;
    private final Readings readings;

    record Action(String label, String effect) {}

    record OfService(String service, Reading<ScheduledMessageClient.Listing> listing) {}

    ScheduledMessagesController(
            ServiceClients services, ServiceAddresses addresses, AuditLog audit, Readings readings) {
        this.audit = audit;
        this.readings = readings;
        ServiceCatalog.current().databaseOwners().stream()
                .map(ServiceDefinition::name)
                .filter(addresses.services()::contains)
                .forEach(service -> clients.put(service, services.client(ScheduledMessageClient.class, service, "")));
    }

    /// @param service empty for the first page of each service
    @GetMapping
    ModelAndView list(
            Operator operator,
            @RequestParam(defaultValue = "") String service,
            @RequestParam(defaultValue = "") String state,
            @RequestParam(defaultValue = "") String name,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "") String cursor) {
        var query = Map.of("state", state, "name", name, "text", text, "cursor", cursor);
        var services = (service.isEmpty() ? clients.keySet() : List.of(service))
                .stream()
                        .map(each -> new OfService(
                                each,
                                readings.start(() -> clientOf(each).list(operator, query), "scheduled", each, query)))
                        .toList();
        boolean hasNone = services.stream()
                .map(each -> each.listing().content())
                .allMatch(listing -> listing != null && listing.messages().isEmpty());
        return new ModelAndView(
                "cluster/scheduled/list",
                Map.of(
                        "services", services,
                        "hasNone", hasNone,
                        "form", query,
                        "sources", Choice.among(List.copyOf(clients.keySet()), service),
                        "states", Choice.among(STATES, state)));
    }

    @GetMapping("/{service}/{id}/{action}")
    ModelAndView ask(
            Operator operator,
            @PathVariable String service,
            @PathVariable long id,
            @PathVariable String action,
            @RequestParam(defaultValue = "") String tenant) {
        var message = clientOf(service).find(operator, id, tenant).message();
        return new ModelAndView("cluster/scheduled/action", Map.of("action", actionOf(action), "message", message));
    }

    @PostMapping("/{service}/{id}/{action}")
    String act(
            Submission form,
            @PathVariable String service,
            @PathVariable long id,
            @PathVariable String action,
            @RequestParam String reason,
            @RequestParam(defaultValue = "") String tenant) {
        var client = clientOf(service);
        var request = new ScheduledMessageClient.Request(form.operator().name(), reason, form.id(), tenant);
        audit.run(
                form,
                "%s: the scheduled message %s of %s"
                        .formatted(
                                actionOf(action).label(), id, tenant.isEmpty() ? service : tenant + " in " + service),
                new Reason(reason),
                () -> {
                    requireEffect(
                            action,
                            () -> client.find(form.operator(), id, tenant).message());
                    client.act(form.operator(), id, action, request);
                });
        return "redirect:/cluster/scheduled?service=" + service;
    }

    /// A service accepts a second pause, which the audit must not report as a change.
    private static void requireEffect(String action, Supplier<ScheduledMessageClient.Message> message) {
        if (action.equals("pause") && message.get().isPaused()) {
            throw ProblemException.conflict("It is paused already.");
        }
        if (action.equals("resume") && !message.get().isPaused()) {
            throw ProblemException.conflict("It is not paused.");
        }
    }

    private static Action actionOf(String path) {
        return Optional.ofNullable(ACTIONS.get(path))
                .orElseThrow(() -> ProblemException.missing("There is no such action."));
    }

    private ScheduledMessageClient clientOf(String service) {
        return Optional.ofNullable(clients.get(service))
                .orElseThrow(() -> ProblemException.missing("There is no such service with a database."));
    }
}
