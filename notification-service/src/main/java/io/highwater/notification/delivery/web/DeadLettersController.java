package io.highwater.notification.delivery.web;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryViewRepository;
import io.highwater.notification.delivery.deadletter.Redrive;
import io.highwater.notification.delivery.deadletter.RedriveRepository;
import io.highwater.notification.delivery.deadletter.RedriveService;
import io.highwater.notification.delivery.deadletter.RedriveService.Outcome;
import io.highwater.notification.delivery.deadletter.RedriveService.Refusal;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.UuidV7;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import io.highwater.rest.Caller;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Lists, redrives and discards dead letters.
@WorkerMode
@RestController
@RequestMapping("/dlq")
class DeadLettersController {
    private static final int LATEST = 100;
    private static final int SHOWN_IDS = 100;
    private static final TypeReference<Map<String, Object>> FIELDS = new TypeReference<>() {};

    private final DeliveryViewRepository views;
    private final RedriveService redriveService;
    private final RedriveRepository redrives;
    private final JsonMapper json;
    private final Clock clock;

    DeadLettersController(
            DeliveryViewRepository views,
            RedriveService redriveService,
            RedriveRepository redrives,
            JsonMapper json,
            Clock clock) {
        this.views = views;
        this.redriveService = redriveService;
        this.redrives = redrives;
        this.json = json;
        this.clock = clock;
    }

    @GetMapping
    Page deadLetters(
            @RequestParam(required = false) @Nullable String userId,
            @RequestParam(required = false) @Nullable UUID orderId,
            @RequestParam(required = false) @Nullable Channel channel,
            @RequestParam(required = false) @Nullable String type,
            @RequestParam(required = false) @Nullable String cause,
            @RequestParam(required = false) @Nullable DeliveryStatus status,
            @RequestParam(required = false) @Nullable Instant since,
            @RequestParam(required = false) @Nullable Instant until,
            @RequestParam(required = false) @Nullable Long cursor,
            @RequestParam(defaultValue = "50") @Schema(minimum = "1", maximum = "" + Page.MOST) int limit) {
        var selection = new DeadLetterSelection(null, userId, orderId, channel, type, cause, status, since, until);
        return Page.of(views, selection.filter(Page.before(cursor)), limit);
    }

    /// Returns the latest redrives with their progress.
    @GetMapping("/redrives")
    List<Redrive> redrives() {
        return redrives.latest(LATEST);
    }

    @PostMapping("/redrive")
    RedriveResource redrive(@Valid @RequestBody RedriveRequest request) {
        var selection = request.selection();
        var order = new Redrive(
                UuidV7.next(clock),
                Redrive.Action.REDRIVE,
                clock.instant(),
                Caller.name(request.who()),
                request.why(),
                json.convertValue(selection, FIELDS),
                request.rate(),
                Map.of());
        var filter = selection.filter(OptionalLong.empty());
        var outcome = redriveService.redrive(order, filter, request.most(), request.isDryRun());
        if (outcome.deliveries().isEmpty()
                || (selection.deliveryIds() != null && !outcome.heldBack().isEmpty())) {
            throw refusal(outcome, "selection.deliveryIds", selection.deliveryIds());
        }
        return RedriveResource.of(order, outcome, request.isDryRun());
    }

    @PostMapping("/discard")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void discard(@Valid @RequestBody DiscardRequest request) {
        var selection = new DeadLetterSelection(
                request.deliveryIds(), null, null, null, null, null, DeliveryStatus.PARKED, null, null);
        var order = new Redrive(
                UuidV7.next(clock),
                Redrive.Action.DISCARD,
                clock.instant(),
                Caller.name(request.who()),
                request.reason(),
                json.convertValue(selection, FIELDS),
                0,
                Map.of());
        var outcome = redriveService.discard(order, selection.filter(OptionalLong.empty()));
        if (!outcome.heldBack().isEmpty()) {
            throw refusal(outcome, "deliveryIds", request.deliveryIds());
        }
    }

    /// Creates the error for a request that changed nothing, with the reason for each ineligible delivery.
    private static RefusedRequestException refusal(Outcome outcome, String idsField, @Nullable List<UUID> named) {
        if (outcome.heldBack().isEmpty()) {
            return new RefusedRequestException(
                    HttpStatus.CONFLICT, "selection", "matches no dead letter; GET /dlq lists them");
        }
        var violations = new ArrayList<Violation>();
        for (var refusal : outcome.heldBack()) {
            var field = named == null ? "selection" : "%s[%s]".formatted(idsField, named.indexOf(refusal.deliveryId()));
            violations.add(new Violation(field, refusal.reason(), refusal.deliveryId()));
        }
        var status =
                outcome.heldBack().stream().anyMatch(Refusal::unknown) ? HttpStatus.NOT_FOUND : HttpStatus.CONFLICT;
        return new RefusedRequestException(status, violations.subList(0, Math.min(violations.size(), SHOWN_IDS)));
    }

    /// @param redriveId absent for a dry run
    /// @param selected how many deliveries were, or would be, redriven
    /// @param lastDueAt when the last of these deliveries is due
    /// @param deliveryIds the first 1,000 selected ids
    /// @param heldBack the first 100 matching but ineligible deliveries, each with its reason
    record RedriveResource(
            @Nullable UUID redriveId,
            boolean dryRun,
            int selected,
            int ratePerSecond,
            Instant lastDueAt,
            List<UUID> deliveryIds,
            List<HeldBack> heldBack) {
        record HeldBack(UUID deliveryId, String reason) {}

        static RedriveResource of(Redrive order, Outcome outcome, boolean dryRun) {
            var selected = outcome.deliveries().size();
            return new RedriveResource(
                    dryRun ? null : order.redriveId(),
                    dryRun,
                    selected,
                    order.ratePerSecond(),
                    RedriveService.lastDueAt(order.at(), selected, order.ratePerSecond()),
                    outcome.deliveries().stream()
                            .limit(DeadLetterSelection.MAX_IDS)
                            .toList(),
                    outcome.heldBack().stream()
                            .limit(SHOWN_IDS)
                            .map(each -> new HeldBack(each.deliveryId(), each.reason()))
                            .toList());
        }
    }
}
