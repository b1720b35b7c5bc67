package io.highwater.notification.delivery.web;

import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryViewRepository;
import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.web.UserIds;
import io.highwater.rest.Caller;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lists deliveries with their recipients.
@WorkerMode
@RestController
class NotificationsController {
    private final DeliveryViewRepository views;

    NotificationsController(DeliveryViewRepository views) {
        this.views = views;
    }

    @GetMapping("/notifications")
    Page notifications(
            @RequestParam Optional<String> userId,
            @RequestParam Optional<UUID> orderId,
            @RequestParam Optional<DeliveryStatus> status,
            @RequestParam(required = false) @Nullable Long cursor,
            @RequestParam(defaultValue = "50") @Schema(minimum = "1", maximum = "" + Page.MOST) int limit) {
        var statuses = status.stream().collect(Collectors.toUnmodifiableSet());
        var filter = new Filter(
                Set.of(),
                Caller.current().limit(userId.map(UserIds::validInQuery)),
                orderId,
                statuses,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Page.before(cursor));
        return Page.of(views, filter, limit);
    }
}
