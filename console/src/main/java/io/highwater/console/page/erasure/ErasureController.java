package io.highwater.console.page.erasure;

import io.highwater.catalog.ErasurePlan;
import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.service.ErasureClient;
import io.highwater.console.service.ServiceClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Erases what the libraries keep for business keys, in all services. The audit records how many keys, but not which.
@Controller
@RequestMapping("/erasure")
final class ErasureController {
    /// An erasure waits for the relay, reads the dead letter topics, and searches tables that have no index for it.
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, ErasureClient> clients = new LinkedHashMap<>();
    private final AuditLog audit;

    record OfService(String service, ErasureClient.Report report) {
        String erased() {
            return report.erased().entrySet().stream()
                    .filter(kind -> kind.getValue() > 0)
                    .map(kind -> kind.getKey() + ": " + kind.getValue())
                    .collect(Collectors.joining(", "));
        }
    }

    ErasureController(ServiceClients services, AuditLog audit) {
        this.audit = audit;
        ServiceCatalog.current()
                .databaseOwners()
                .forEach(owner ->
                        clients.put(owner.name(), services.client(ErasureClient.class, owner.name(), "", TIMEOUT)));
    }

    @GetMapping
    String ask() {
        return "attention/erasure";
    }

    /// @param keys one key on each line
    @PostMapping
    ModelAndView erase(
            Submission form,
            @RequestParam String keys,
            @RequestParam(defaultValue = "") String tenant,
            @RequestParam String reason) {
        var each = keys.lines().map(String::strip).filter(key -> !key.isEmpty()).toList();
        var reports = audit.call(
                form,
                "Erase the data of %s keys%s".formatted(each.size(), tenant.isEmpty() ? "" : " of " + tenant),
                new Reason(reason),
                () -> carryOut(form.operator(), plan(form.operator(), each, tenant), tenant));
        var remaining = reports.stream()
                .flatMap(service -> service.report().remaining().stream())
                .distinct()
                .sorted(Comparator.comparing(ErasureClient.Remainder::place))
                .toList();
        return new ModelAndView("attention/erased", Map.of("reports", reports, "remaining", remaining));
    }

    /// Asks all services first, because only a saga's own service knows whether it has ended.
    private ErasurePlan plan(Operator operator, List<String> keys, String tenant) {
        var checked = new LinkedHashMap<String, List<String>>();
        for (String service : clients.keySet()) {
            checked.put(
                    service,
                    Objects.requireNonNull(
                            send(operator, service, keys, tenant, true).keys()));
        }
        return ErasurePlan.of(keys, checked);
    }

    private List<OfService> carryOut(Operator operator, ErasurePlan plan, String tenant) {
        var reports = new ArrayList<OfService>();
        try {
            for (String service : plan.services()) {
                for (var keys : plan.portions()) {
                    var report = send(operator, service, keys, tenant, false).report();
                    reports.add(new OfService(service, Objects.requireNonNull(report)));
                }
            }
        } catch (ProblemException e) {
            throw reports.isEmpty() || e.isUnknownResult() ? e : incomplete(String.valueOf(e.getMessage()));
        }
        if (!reports.stream().allMatch(service -> service.report().isComplete())) {
            throw incomplete("The relay or the broker has held it up.");
        }
        return List.copyOf(reports);
    }

    private ErasureClient.Answer send(
            Operator operator, String service, List<String> keys, String tenant, boolean isDryRun) {
        var request = new ErasureClient.Request(String.join("\n", keys), tenant, String.valueOf(isDryRun));
        return Objects.requireNonNull(clients.get(service)).send(operator, request, isDryRun);
    }

    private static ProblemException incomplete(String cause) {
        return ProblemException.unavailable("The erasure is not complete, so reload this page to repeat it. " + cause);
    }
}
