package io.highwater.saga.web;

import io.highwater.saga.engine.Operation;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.security.Principal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/// The request body of an operator's action.
///
/// @param reason the justification, which is recorded in the timeline
/// @param operator the operator's name, used if the request has no principal; "operator" if absent
/// @param step the step that the saga must be awaiting; any step if absent
/// @param seen the length of the timeline that the caller has seen; refused if an operator has acted since
record SagaOperationRequest(
        @NotNull(message = Text.MISSING) @Size(max = 1_000, message = Text.TOO_LONG) @Text(blank = false)
        String reason,

        @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text(blank = false) @Nullable
        String operator,

        @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text @Nullable
        String step,

        @Nullable Integer seen) {
    /// The order that selects which of several invalid fields is reported, also for a [SagaSignalRequest].
    static final List<String> FIELDS = List.of("type", "step", "operator", "reason");

    Operation operation(Operation.Action action, @Nullable Principal login) {
        return new Operation(action, Objects.requireNonNullElse(step, ""), actor(operator, login), reason);
    }

    static String actor(@Nullable String operator, @Nullable Principal login) {
        return login == null ? Objects.requireNonNullElse(operator, "operator") : nameOf(login);
    }

    /// Returns the principal's name, truncated to the width of the timeline's `actor` column.
    private static String nameOf(Principal login) {
        String name = login.getName();
        if (name == null || name.isBlank()) {
            throw new InvalidRequestException(HttpStatus.FORBIDDEN, "operator", "is not named by the login", null);
        }
        return name.substring(0, Math.min(name.length(), Text.SHORT));
    }
}
