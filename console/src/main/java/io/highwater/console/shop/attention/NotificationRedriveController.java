package io.highwater.console.shop.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.audit.AuditLog;
import io.highwater.console.audit.Reason;
import io.highwater.console.audit.Submission;
import io.highwater.console.reading.Readings;
import io.highwater.console.shop.NotificationClient;
import io.highwater.console.shop.Shop;
import io.highwater.console.web.RequiresService;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Lists, redrives or discards parked notifications. The form for the reason shows a dry run.
@Controller
@RequestMapping("/attention")
@RequiresService(Shop.NOTIFICATIONS)
final class NotificationRedriveController {
    private final NotificationClient notifications;
    private final AuditLog audit;
    private final Readings readings;

    NotificationRedriveController(NotificationClient notifications, AuditLog audit, Readings readings) {
        this.notifications = notifications;
        this.audit = audit;
        this.readings = readings;
    }

    @GetMapping("/notifications/parked")
    ModelAndView list(Operator operator, @RequestParam(defaultValue = "") String cursor) {
        var parked = readings.start(() -> notifications.parked(operator, cursor), "parked", cursor);
        return new ModelAndView("shop/attention/parked", "parked", parked);
    }

    @GetMapping("/notifications")
    ModelAndView tryNotifications(Operator operator, @RequestParam(defaultValue = "") String orderId) {
        return new ModelAndView(
                "shop/attention/notifications",
                Map.of("orderId", orderId, "plan", notifications.dryRun(operator, orderId)));
    }

    /// @param deliveryIds those that the dry run has shown
    @PostMapping("/notifications")
    String redriveNotifications(Submission form, @RequestParam List<UUID> deliveryIds, @RequestParam String reason) {
        var why = new Reason(reason);
        String action = "Redrive %s of the parked notifications".formatted(deliveryIds.size());
        int count = audit.call(form, action, why, () -> notifications.redrive(form.operator(), deliveryIds, why.text()))
                .selected();
        return "redirect:/attention?redriven=" + count;
    }

    @GetMapping("/notifications/discard")
    ModelAndView askToDiscard(@RequestParam List<UUID> deliveryIds) {
        return new ModelAndView("shop/attention/discard", "deliveryIds", deliveryIds);
    }

    @PostMapping("/notifications/discard")
    String discard(Submission form, @RequestParam List<UUID> deliveryIds, @RequestParam String reason) {
        var why = new Reason(reason);
        String action = "Discard %s of the parked notifications".formatted(deliveryIds.size());
        audit.run(form, action, why, () -> notifications.discard(form.operator(), deliveryIds, why.text()));
        return "redirect:/attention?discarded=" + deliveryIds.size();
    }
}
