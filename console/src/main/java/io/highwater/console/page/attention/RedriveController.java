package io.highwater.console.page.attention;

import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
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
            @RequestParam(defaultValue = "") String group,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "REDRIVE") DeadLetterAction fate,
            @RequestParam(defaultValue = "1") int page) {
        var choice = new DeadLetters.Choice(topic, group, text, fate);
        return new ModelAndView("attention/dead-letters", Map.of("choice", choice, "plan", letters.plan(choice, page)));
    }

    /// @param place the versions of the dead letters that the dry run has shown
    @PostMapping("/dead-letters")
    String settleLetters(
            Submission form,
            @RequestParam String topic,
            @RequestParam(defaultValue = "") String group,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "REDRIVE") DeadLetterAction fate,
            @RequestParam(defaultValue = "") Set<String> place,
            @RequestParam String reason) {
        var ids = letters.settle(new DeadLetters.Choice(topic, group, text, fate), place, form, new Reason(reason));
        return fate.isDiscard()
                ? "redirect:/attention?discarded=" + ids.size()
                : "redirect:/attention?redriven=%s&topic=%s&letters=%s"
                        .formatted(ids.size(), topic, String.join(",", ids));
    }
}
