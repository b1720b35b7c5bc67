package io.highwater.notification.delivery.deadletter;

import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import io.highwater.notification.delivery.deadletter.RedriveRepository.Candidate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Redrives dead letters, giving each as many attempts as a new delivery. Their due times are staggered, so that a
/// provider that has just recovered is not overloaded. The number of redrives per delivery is limited.
@Service
public class RedriveService {
    private static final Logger LOG = LoggerFactory.getLogger(RedriveService.class);

    private final RedriveRepository redrives;
    private final DeliverySettings settings;

    RedriveService(RedriveRepository redrives, DeliverySettings settings) {
        this.redrives = redrives;
        this.settings = settings;
    }

    /// The result of a redrive or dry run.
    ///
    /// @param deliveries the eligible deliveries, oldest first
    /// @param heldBack the ineligible deliveries, each with the reason
    public record Outcome(List<UUID> deliveries, List<Refusal> heldBack) {}

    /// @param unknown whether the delivery does not exist
    public record Refusal(UUID deliveryId, String reason, boolean unknown) {}

    /// Redrives up to `limit` selected dead letters. A selection by ids is all or nothing; a selection by criteria
    /// skips ineligible deliveries.
    @Transactional
    public Outcome redrive(Redrive request, Filter selection, int limit, boolean dryRun) {
        var found = redrives.lock(selection, limit);
        var outcome = new Outcome(
                found.stream()
                        .filter(each -> objectionTo(each).isEmpty())
                        .map(Candidate::deliveryId)
                        .toList(),
                refusals(found, selection));
        var refused = !selection.ids().isEmpty() && !outcome.heldBack().isEmpty();
        if (!dryRun && !refused && !outcome.deliveries().isEmpty()) {
            redrives.start(request, outcome.deliveries());
            LOG.atInfo()
                    .addKeyValue("redriveId", request.redriveId())
                    .addKeyValue("operator", request.operator())
                    .addKeyValue("deliveries", outcome.deliveries().size())
                    .log(
                            "{} redrives {} dead letters",
                            request.operator(),
                            outcome.deliveries().size());
        }
        return outcome;
    }

    /// Ends these parked deliveries as undeliverable, unless one of them is not parked.
    @Transactional
    public Outcome discard(Redrive request, Filter parked) {
        var found = redrives.lock(parked, parked.ids().size()).stream()
                .map(Candidate::deliveryId)
                .toList();
        var refusals = parked.ids().stream()
                .filter(id -> !found.contains(id))
                .map(id -> notFound(id, parked))
                .toList();
        if (refusals.isEmpty()) {
            redrives.discard(request, found);
            LOG.atInfo()
                    .addKeyValue("operator", request.operator())
                    .log("{} discards {} parked deliveries", request.operator(), found.size());
        }
        return new Outcome(found, refusals);
    }

    private static Refusal notFound(UUID id, Filter selection) {
        return selection.statuses().isEmpty()
                ? new Refusal(id, "is not a known delivery; GET /dlq lists the dead letters", true)
                : new Refusal(id, "is not among the deliveries that are " + selection.statuses(), false);
    }

    private List<Refusal> refusals(List<Candidate> found, Filter selection) {
        var named = selection.ids();
        var byId = found.stream().collect(Collectors.toMap(Candidate::deliveryId, Function.identity()));
        var ids = named.isEmpty() ? byId.keySet() : named;
        return ids.stream()
                .flatMap(id -> Optional.ofNullable(byId.get(id))
                        .map(candidate -> objectionTo(candidate).map(reason -> new Refusal(id, reason, false)))
                        .orElseGet(() -> Optional.of(notFound(id, selection)))
                        .stream())
                .toList();
    }

    private Optional<String> objectionTo(Candidate candidate) {
        if (!candidate.status().isDeadLetter()) {
            return Optional.of("is %s and no dead letter; GET /dlq lists those".formatted(candidate.status()));
        }
        if (candidate.inFlight()) {
            return Optional.of("is being sent at this moment; look at its outcome first");
        }
        if (candidate.redrives() >= settings.maxRedrives()) {
            return Optional.of(
                    "was redriven %s times already: discard it, or fix the cause that its attempts show, then raise highwater.notification.delivery.max-redrives"
                            .formatted(candidate.redrives()));
        }
        return Optional.empty();
    }

    /// Returns when the last delivery of a redrive becomes due.
    public static Instant lastDueAt(Instant start, int deliveries, int ratePerSecond) {
        return start.plusMillis(Math.max(0, deliveries - 1) * 1_000L / ratePerSecond);
    }
}
