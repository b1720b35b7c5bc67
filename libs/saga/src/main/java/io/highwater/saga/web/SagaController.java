package io.highwater.saga.web;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.saga.Sagas;
import io.highwater.saga.engine.Decision;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.SagaViews.Filter;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.security.Principal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Serves the REST endpoints with which operators find sagas and act on them. Each action needs a reason, is recorded
/// in the saga's timeline, and returns the updated saga.
@RestController
@RequestMapping("${highwater.saga.endpoints.path:/sagas}")
class SagaController extends OperatorController {
    private static final Logger LOG = LoggerFactory.getLogger(SagaController.class);
    /// Upper limit of `olderThan`: a hundred years, older than any saga and within the database's timestamp range.
    private static final Duration OLDEST = Duration.ofDays(36_500);

    private final Sagas sagas;
    private final SagaViews views;
    private final PayloadReader payloads;
    private final TransactionOperations transactions;
    private final Clock clock;

    SagaController(
            Sagas sagas,
            SagaViews views,
            PayloadReader payloads,
            String businessKeyName,
            Tenancy tenancy,
            TransactionOperations transactions,
            Clock clock) {
        super(tenancy, businessKeyName);
        this.sagas = sagas;
        this.views = views;
        this.payloads = payloads;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// @param state one or more states; all if absent
    /// @param search a saga's id, business key or trace id, or the last six characters of its key
    /// @param olderThan the minimum time since the saga started, such as `PT5M` or `5m`
    @GetMapping
    SagaPage find(
            @RequestParam(defaultValue = "") Set<SagaStatus> state,
            @RequestParam(name = "${highwater.saga.business-key-name:businessKey}", required = false)
                    @Size(max = Text.SHORT, message = Text.TOO_LONG)
                    @Text
                    @Nullable
                    String businessKey,
            @RequestParam(required = false) @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text @Nullable
                    String traceId,
            @RequestParam(required = false) @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text @Nullable
                    String step,
            @RequestParam(defaultValue = "") @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text String search,
            @RequestParam Optional<Duration> olderThan,
            @RequestParam Optional<UUID> cursor,
            @RequestParam(required = false) @Nullable String tenant,
            @RequestParam(defaultValue = "50")
                    @Min(value = 1, message = BAD_LIMIT)
                    @Max(value = MAX_LIMIT, message = BAD_LIMIT)
                    int limit) {
        // Spring converts a blank state to null.
        if (state.stream().anyMatch(Objects::isNull)) {
            throw new InvalidRequestException(
                    HttpStatus.BAD_REQUEST, "state", "must be some of " + Arrays.toString(SagaStatus.values()), null);
        }
        var filter = new Filter(
                state,
                Optional.ofNullable(businessKey),
                Optional.ofNullable(traceId),
                Optional.ofNullable(step),
                olderThan.map(this::ago),
                cursor,
                limit + 1);
        // Without tenants, the business key may have that name.
        var scope = scopeOf(tenancy.hasTenants() ? tenant : null);
        Supplier<List<SagaViews.Summary>> query =
                () -> search.isEmpty() ? views.find(filter) : views.search(search, filter);
        var found = scope.tenants().stream()
                .flatMap(each -> scope.query(each, query).orElse(List.of()).stream()
                        .map(saga -> SagaPage.SagaSummary.of(saga, each, businessKeyName)))
                .toList();
        return SagaPage.of(found, limit, scope.unreachable());
    }

    @GetMapping("/{sagaId}")
    SagaResource get(@PathVariable UUID sagaId) {
        return asOwner(sagaId, () -> resourceOf(sagaId));
    }

    private SagaResource resourceOf(UUID sagaId) {
        var saga = views.get(sagaId).orElseThrow(() -> unknown(sagaId));
        return SagaResource.of(
                saga.with(sagas.stateOf(saga), saga.updatedAt()),
                sagas.definitionOf(saga).orElse(null),
                List.copyOf(sagas.signalsOf(saga).keySet()),
                sagas.actionsOf(saga),
                views.timeline(sagaId),
                tenancy.current().get(),
                businessKeyName);
    }

    /// Returns a saga's data. It may be personal, so it has a separate route that can be secured and is logged.
    @GetMapping("/{sagaId}/data")
    SagaDataResource data(@PathVariable UUID sagaId, @Nullable Principal login) {
        var saga = asOwner(sagaId, () -> views.get(sagaId)).orElseThrow(() -> unknown(sagaId));
        LOG.info("the data of saga {} was read by {}", sagaId, LogText.of(SagaOperationRequest.actor(null, login)));
        return new SagaDataResource(sagaId, saga.fullData().json());
    }

    @PostMapping("/{sagaId}/signal")
    SagaResource signal(
            @PathVariable UUID sagaId, @RequestBody @Valid SagaSignalRequest request, @Nullable Principal login) {
        return asOwner(sagaId, () -> signal(sagaId, request, SagaOperationRequest.actor(request.operator(), login)));
    }

    private SagaResource signal(UUID sagaId, SagaSignalRequest request, String operator) {
        var signals = sagas.signalsOf(views.get(sagaId).orElseThrow(() -> unknown(sagaId)));
        var type = signals.get(request.type());
        if (type == null) {
            throw new InvalidRequestException(
                    HttpStatus.CONFLICT,
                    "type",
                    "is none of the signals that the saga takes now: " + signals.keySet(),
                    request.type());
        }
        var message = request.read(payloads, type);
        return act(sagaId, request.seen(), () -> sagas.signal(sagaId, message, operator, request.reason()));
    }

    @PostMapping("/{sagaId}/retry")
    SagaResource retry(
            @PathVariable UUID sagaId, @RequestBody @Valid SagaOperationRequest request, @Nullable Principal login) {
        return operate(sagaId, Action.RETRY, request, login);
    }

    @PostMapping("/{sagaId}/compensate")
    SagaResource compensate(
            @PathVariable UUID sagaId, @RequestBody @Valid SagaOperationRequest request, @Nullable Principal login) {
        return operate(sagaId, Action.COMPENSATE, request, login);
    }

    @PostMapping("/{sagaId}/skip-step")
    SagaResource skipStep(
            @PathVariable UUID sagaId, @RequestBody @Valid SagaOperationRequest request, @Nullable Principal login) {
        return operate(sagaId, Action.SKIP_STEP, request, login);
    }

    @PostMapping("/{sagaId}/suspend")
    SagaResource suspend(
            @PathVariable UUID sagaId, @RequestBody @Valid SagaOperationRequest request, @Nullable Principal login) {
        return operate(sagaId, Action.SUSPEND, request, login);
    }

    @PostMapping("/{sagaId}/resume")
    SagaResource resume(
            @PathVariable UUID sagaId, @RequestBody @Valid SagaOperationRequest request, @Nullable Principal login) {
        return operate(sagaId, Action.RESUME, request, login);
    }

    @PostMapping("/{sagaId}/resolve")
    SagaResource resolve(
            @PathVariable UUID sagaId, @RequestBody @Valid SagaOperationRequest request, @Nullable Principal login) {
        return operate(sagaId, Action.RESOLVE, request, login);
    }

    private SagaResource operate(UUID sagaId, Action action, SagaOperationRequest request, @Nullable Principal login) {
        var operation = request.operation(action, login);
        return asOwner(sagaId, () -> act(sagaId, request.seen(), () -> sagas.operate(sagaId, operation)));
    }

    private SagaResource act(UUID sagaId, @Nullable Integer seen, Supplier<Optional<Decision>> action) {
        var decision = seen == null ? action.get() : transactions.execute(_ -> unlessOvertaken(sagaId, seen, action));
        return answer(sagaId, decision.orElseThrow(() -> unknown(sagaId)));
    }

    /// Checks after the action, whose lock on the saga keeps a repeated request waiting. A refusal rolls it back.
    private Optional<Decision> unlessOvertaken(UUID sagaId, int seen, Supplier<Optional<Decision>> action) {
        var decision = action.get();
        if (decision.orElse(null) instanceof Decision.Moved moved) {
            var timeline = views.timeline(sagaId);
            if (timeline.stream()
                    .limit(Math.max(0, timeline.size() - moved.timeline().size()))
                    .skip(Math.max(0, seen))
                    .anyMatch(entry -> !entry.actor().equals(TimelineEntry.SAGA))) {
                throw new InvalidRequestException(
                        HttpStatus.CONFLICT, "seen", "is out of date: an operator has acted on the saga since", seen);
            }
        }
        return decision;
    }

    /// A saga's id is unique among all tenants, so a request need not name one.
    private <T> T asOwner(UUID sagaId, Supplier<T> work) {
        var scope = scopeOf(null);
        var owner = scope.ownerOf(() -> views.get(sagaId).isPresent()).orElseThrow(() -> unknown(sagaId));
        return tenancy.current().call(owner, work);
    }

    private SagaResource answer(UUID sagaId, Decision decision) {
        var saga = resourceOf(sagaId);
        if (decision instanceof Decision.Refused(String why)) {
            throw new InvalidRequestException(
                    HttpStatus.CONFLICT, "state", "is %s: %s".formatted(saga.state(), why), saga.state());
        }
        return saga;
    }

    private Instant ago(Duration age) {
        if (age.isNegative() || age.compareTo(OLDEST) > 0) {
            throw new InvalidRequestException(
                    HttpStatus.BAD_REQUEST, "olderThan", "must be from 0s to %sd".formatted(OLDEST.toDays()), age);
        }
        return clock.instant().minus(age);
    }

    private static InvalidRequestException unknown(UUID sagaId) {
        return new InvalidRequestException(HttpStatus.NOT_FOUND, "sagaId", "names no saga", sagaId);
    }
}
