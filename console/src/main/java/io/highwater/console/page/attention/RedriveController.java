package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.Audit;
import io.highwater.console.audit.Reason;
import io.highwater.console.shop.Notifications;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Redrives dead letters and parked notifications. The form that asks for the reason is the dry run.
@Controller
@RequestMapping("/attention")
final class RedriveController {
    private final DeadLetters letters;
    private final Notifications notifications;
    private final Audit audit;

    RedriveController(DeadLetters letters, Notifications notifications, Audit audit) {
        this.letters = letters;
        this.notifications = notifications;
        this.audit = audit;
    }

    @GetMapping("/dead-letters")
    ModelAndView tryLetters(@RequestParam String topic, @RequestParam(defaultValue = "") String text) {
        return new ModelAndView(
                "attention/dead-letters", Map.of("topic", topic, "text", text, "plan", letters.plan(topic, text)));
    }

    @PostMapping("/dead-letters")
    String redriveLetters(
            Operator operator,
            @RequestParam String topic,
            @RequestParam(defaultValue = "") Set<String> place,
            @RequestParam String reason) {
        return "redirect:/attention?redriven=" + letters.redrive(topic, place, operator, new Reason(reason));
    }

    @GetMapping("/notifications")
    ModelAndView tryNotifications(Operator operator, @RequestParam(defaultValue = "") String orderId) {
        return new ModelAndView(
                "attention/notifications", Map.of("orderId", orderId, "plan", notifications.dryRun(operator, orderId)));
    }

    @PostMapping("/notifications")
    String redriveNotifications(
            Operator operator, @RequestParam(defaultValue = "") String orderId, @RequestParam String reason) {
        var why = new Reason(reason);
        int count = notifications.redrive(operator, orderId, why.text()).selected();
        audit.record(
                operator,
                "Redrove %s of the parked notifications%s"
                        .formatted(count, orderId.isEmpty() ? "" : " of order " + orderId),
                why);
        return "redirect:/attention?redriven=" + count;
    }
}
