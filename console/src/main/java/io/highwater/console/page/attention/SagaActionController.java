package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.saga.Saga;
import io.highwater.console.saga.SagaClient;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Prompts for a reason, then acts on a saga. The saga's service decides whether the action is allowed.
@Controller
@RequestMapping("/attention/sagas/{id}")
final class SagaActionController {
    private final SagaClient sagas;
    private final AuditLog audit;

    SagaActionController(SagaClient sagas, AuditLog audit) {
        this.sagas = sagas;
        this.audit = audit;
    }

    @GetMapping("/{path}")
    ModelAndView ask(Operator operator, @PathVariable UUID id, @PathVariable String path) {
        var action = SagaAction.at(path);
        var others =
                SagaAction.ALL.stream().filter(other -> !other.equals(action)).toList();
        return new ModelAndView(
                "attention/saga", Map.of("action", action, "others", others, "saga", sagas.get(operator, id)));
    }

    @GetMapping("/signal")
    ModelAndView askForSignal(Operator operator, @PathVariable UUID id) {
        return new ModelAndView("attention/signal", Map.of("saga", sagas.get(operator, id)));
    }

    /// Sends a signal. The audit log records its type but not its content, which may be personal data.
    @PostMapping("/signal")
    String signal(
            Operator operator,
            @PathVariable UUID id,
            @RequestParam String type,
            @RequestParam(defaultValue = "") String message,
            @RequestParam String reason) {
        var why = new Reason(reason);
        Saga saga = audit.call(
                operator,
                "Signal: %s to saga %s".formatted(type, id),
                why,
                () -> sagas.signal(operator, id, type, message, why.text()));
        return "redirect:" + saga.sagaPage();
    }

    @PostMapping("/{path}")
    String act(
            Operator operator,
            @PathVariable UUID id,
            @PathVariable String path,
            @RequestParam String step,
            @RequestParam String reason) {
        var action = SagaAction.at(path);
        var why = new Reason(reason);
        Saga saga = audit.call(
                operator,
                "%s: %s of saga %s".formatted(action.label(), step, id),
                why,
                () -> sagas.act(operator, id, action.path(), step, why.text()));
        return "redirect:" + saga.sagaPage();
    }
}
