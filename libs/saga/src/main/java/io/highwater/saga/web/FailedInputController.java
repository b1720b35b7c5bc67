package io.highwater.saga.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.saga.internal.execution.FailedInputs;
import io.highwater.saga.internal.store.ParkedInputs;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.security.Principal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Serves the REST endpoints with which operators find the parked inputs whose delivery fails, and discard them.
@RestController
@RequestMapping("${highwater.saga.endpoints.path:/sagas}/failed-inputs")
class FailedInputController extends OperatorController {
    private final FailedInputs inputs;

    /// The oldest failed inputs.
    ///
    /// @param unreachableTenants those that the page lacks, because their database is down
    record FailedInputPage(List<FailedInput> items, boolean hasMore, List<String> unreachableTenants) {}

    /// @param sagaId absent if the input has not reached a saga
    /// @param messageType empty for a cancellation
    record FailedInput(
            long number,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String tenant,
            @Nullable UUID sagaId,
            String sagaType,
            String businessKey,
            String messageType,
            Instant parkedAt,
            String failure) {

        static FailedInput of(ParkedInputs.Failed input, String tenant) {
            return new FailedInput(
                    input.number(),
                    tenant,
                    input.sagaId(),
                    input.sagaType(),
                    input.businessKey(),
                    input.messageType(),
                    input.parkedAt(),
                    input.failure());
        }
    }

    FailedInputController(FailedInputs inputs, Tenancy tenancy, String businessKeyName) {
        super(tenancy, businessKeyName);
        this.inputs = inputs;
    }

    @GetMapping
    FailedInputPage list(
            @RequestParam(required = false) @Nullable String tenant,
            @RequestParam(defaultValue = "50")
                    @Min(value = 1, message = BAD_LIMIT)
                    @Max(value = MAX_LIMIT, message = BAD_LIMIT)
                    int limit) {
        var scope = scopeOf(tenant);
        var found = scope.tenants().stream()
                .flatMap(each -> scope.query(each, () -> inputs.list(limit + 1)).orElse(List.of()).stream()
                        .map(input -> FailedInput.of(input, each)))
                .sorted(Comparator.comparing(FailedInput::parkedAt))
                .toList();
        return new FailedInputPage(found.stream().limit(limit).toList(), found.size() > limit, scope.unreachable());
    }

    /// @param tenant required with several tenants, because each of their databases numbers its inputs
    @PostMapping("/{number}/discard")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void discard(
            @PathVariable long number,
            @RequestParam(required = false) @Nullable String tenant,
            @RequestBody @Valid SagaOperationRequest request,
            @Nullable Principal login) {
        var scope = scopeOf(tenant);
        if (scope.tenants().size() != 1) {
            throw new InvalidRequestException(HttpStatus.BAD_REQUEST, "tenant", Text.MISSING, null);
        }
        var operator = SagaOperationRequest.actor(request.operator(), login);
        if (!scope.asOnlyTenant(() -> inputs.discard(number, operator, request.reason()))) {
            throw new InvalidRequestException(HttpStatus.NOT_FOUND, "number", "names no failed input", number);
        }
    }
}
