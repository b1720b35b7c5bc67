package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.Reason;
import io.highwater.console.deadletter.DeadLetterAction;
import io.highwater.console.deadletter.DeadLetters;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Redrives or discards dead letters. The form for the reason shows a dry run.
@Controller
@RequestMapping("/attention")
final class RedriveController {
    private final DeadLetters letters;

    RedriveController(DeadLetters letters) {
        this.letters = letters;
    }

    @GetMapping("/dead-letters")
    ModelAndView tryLetters(
            @RequestParam String topic,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "REDRIVE") DeadLetterAction fate) {
        return new ModelAndView(
                "attention/dead-letters",
                Map.of("topic", topic, "text", text, "fate", fate, "plan", letters.plan(topic, text, fate)));
    }

    @PostMapping("/dead-letters")
    String settleLetters(
            Operator operator,
            @RequestParam String topic,
            @RequestParam(defaultValue = "") Set<String> place,
            @RequestParam(defaultValue = "REDRIVE") DeadLetterAction fate,
            @RequestParam String reason) {
        int count = letters.settle(topic, place, fate, operator, new Reason(reason));
        return "redirect:/attention?%s=%s".formatted(fate.isDiscard() ? "discarded" : "redriven", count);
    }
}
