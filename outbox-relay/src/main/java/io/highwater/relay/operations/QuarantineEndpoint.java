package io.highwater.relay.operations;

import static org.springframework.http.HttpStatus.BAD_REQUEST;

import io.highwater.relay.quarantine.Decision;
import io.highwater.relay.quarantine.QuarantineService;
import io.highwater.relay.quarantine.QuarantineService.Result;
import io.highwater.rest.Caller;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Serves `GET /actuator/quarantine?limit=N`, and `POST /actuator/quarantine/{id}` with `{"action": "redrive" |
/// "discard", "reason": "…"}`.
@Component
@WebEndpoint(id = "quarantine")
public class QuarantineEndpoint {
    private static final int DEFAULT_LIMIT = 100;
    private static final int LARGEST_LIMIT = 1_000;
    private static final int LONGEST_REASON = 1_000;

    private final QuarantineService quarantine;

    QuarantineEndpoint(QuarantineService quarantine) {
        this.quarantine = quarantine;
    }

    /// Returns the number of unresolved rows, and the oldest ones.
    @ReadOperation
    public WebEndpointResponse<Object> rows(@Nullable String limit) {
        if (limit == null) {
            return response(quarantine.list(DEFAULT_LIMIT));
        }
        return limit.matches("[0-9]{1,4}") && Integer.parseInt(limit) <= LARGEST_LIMIT
                ? response(quarantine.list(Integer.parseInt(limit)))
                : Problems.violation(BAD_REQUEST, "limit", limit, "must be a number from 0 to " + LARGEST_LIMIT);
    }

    /// Redrives or discards one row, and returns the recorded decision.
    ///
    /// @param operator the name to record if tokens are not in use; otherwise the token's subject is recorded
    @WriteOperation
    public WebEndpointResponse<Object> decide(
            @Selector String id, @Nullable String action, @Nullable String reason, @Nullable String operator) {
        var wanted = Arrays.stream(Decision.Action.values())
                .filter(known -> known.name().equalsIgnoreCase(action))
                .findFirst();
        if (wanted.isEmpty()) {
            return Problems.violation(BAD_REQUEST, "action", action, "must be one of redrive, discard");
        }
        if (reason == null || reason.isBlank() || reason.length() > LONGEST_REASON) {
            return Problems.violation(
                    BAD_REQUEST, "reason", reason, "must be a text of 1 to %s characters".formatted(LONGEST_REASON));
        }
        if (operator != null && !operator.matches("\\P{Cc}{1,128}")) {
            return Problems.violation(BAD_REQUEST, "operator", operator, "must be one line of 1 to 128 characters");
        }
        var name = Caller.name(operator == null ? "unknown" : operator);
        return response(quarantine.decide(id, wanted.get(), reason, name));
    }

    private static WebEndpointResponse<Object> response(Result answer) {
        return switch (answer) {
            case Result.Listing listing -> new WebEndpointResponse<>(listing);
            case Result.Decided(var decision) -> new WebEndpointResponse<>(decision);
            case Result.NoSuchRow(var why) -> Problems.of(HttpStatus.NOT_FOUND, why);
            case Result.Impossible(var why) -> Problems.of(HttpStatus.CONFLICT, why);
            case Result.Unavailable(var why) -> Problems.of(HttpStatus.SERVICE_UNAVAILABLE, why);
        };
    }
}
