package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.saga.Saga;
import io.highwater.console.saga.SagaAction;
import io.highwater.console.saga.SagaClient;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Controller;
import org.springframework.util.StringUtils;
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

    /// @param step selects among actions with one path but different effects
    @GetMapping("/{path}")
    ModelAndView ask(
            Operator operator, @PathVariable UUID id, @PathVariable String path, @RequestParam Optional<String> step) {
        requireKnown(path);
        Saga saga = sagas.get(operator, id);
        var action = saga.allowed().stream()
                .filter(allowed -> allowed.path().equals(path)
                        && step.map(allowed.steps()::contains).orElse(true))
                .limit(1)
                .toList();
        return new ModelAndView("attention/saga", Map.of("path", path, "action", action, "saga", saga));
    }

    @GetMapping("/signal")
    ModelAndView askForSignal(Operator operator, @PathVariable UUID id) {
        return new ModelAndView("attention/signal", Map.of("saga", sagas.get(operator, id)));
    }

    /// Sends a signal. The audit log records its type but not its content, which may be personal data.
    @PostMapping("/signal")
    String signal(
            Submission form,
            @PathVariable UUID id,
            @RequestParam Optional<Integer> seen,
            @RequestParam String type,
            @RequestParam(defaultValue = "") String message,
            @RequestParam String reason) {
        return "redirect:"
                + audit.call(
                        form,
                        "Signal: %s to saga %s".formatted(type, id),
                        new Reason(reason),
                        () -> sagas.signal(form.operator(), id, seen, type, message, reason)
                                .sagaPage());
    }

    @PostMapping("/{path}")
    String act(
            Submission form,
            @PathVariable UUID id,
            @PathVariable String path,
            @RequestParam Optional<Integer> seen,
            @RequestParam String step,
            @RequestParam String reason) {
        requireKnown(path);
        return "redirect:"
                + audit.call(
                        form,
                        "%s: %s of saga %s".formatted(StringUtils.capitalize(path.replace('-', ' ')), step, id),
                        new Reason(reason),
                        () -> sagas.act(form.operator(), id, seen, path, step, reason)
                                .sagaPage());
    }

    private static void requireKnown(String path) {
        if (!SagaAction.PATHS.contains(path)) {
            throw ProblemException.missing("Sagas have no action '%s'.".formatted(path));
        }
    }
}
