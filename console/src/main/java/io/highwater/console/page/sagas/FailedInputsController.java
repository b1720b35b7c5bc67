package io.highwater.console.page.sagas;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.reading.Reading;
import io.highwater.console.saga.SagaClient;
import io.highwater.console.saga.SagaLists;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Lists the parked inputs of sagas whose delivery fails, and discards one after a prompt for the reason.
@Controller
@RequestMapping("/sagas/failed-inputs")
final class FailedInputsController {
    private final SagaClient sagas;
    private final SagaLists lists;
    private final AuditLog audit;

    record OfService(String service, Reading<SagaClient.FailedInputs> inputs) {}

    FailedInputsController(SagaClient sagas, SagaLists lists, AuditLog audit) {
        this.sagas = sagas;
        this.lists = lists;
        this.audit = audit;
    }

    @GetMapping
    ModelAndView list(Operator operator) {
        var services = lists.failedInputs(operator).entrySet().stream()
                .map(each -> new OfService(each.getKey(), each.getValue()))
                .toList();
        boolean hasNone = services.stream()
                .map(each -> each.inputs().content())
                .allMatch(inputs -> inputs != null
                        && inputs.items().isEmpty()
                        && inputs.unreachableTenants().isEmpty());
        return new ModelAndView("sagas/failed-inputs", Map.of("services", services, "hasNone", hasNone));
    }

    @GetMapping("/{service}/{number}/discard")
    ModelAndView ask(@PathVariable String service, @PathVariable long number) {
        return new ModelAndView("sagas/discard-input", Map.of("service", service, "number", number));
    }

    @PostMapping("/{service}/{number}/discard")
    String discard(
            Submission form,
            @PathVariable String service,
            @PathVariable long number,
            @RequestParam(defaultValue = "") String tenant,
            @RequestParam String reason) {
        audit.run(
                form,
                "Discard the parked input %s of %s"
                        .formatted(number, tenant.isEmpty() ? service : tenant + " in " + service),
                new Reason(reason),
                () -> sagas.discardInput(form.operator(), service, tenant, number, reason));
        return "redirect:/sagas/failed-inputs";
    }
}
