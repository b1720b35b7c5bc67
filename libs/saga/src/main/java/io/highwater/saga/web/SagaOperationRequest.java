package io.highwater.saga.web;

import io.highwater.saga.engine.Operation;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The body of an operator's action.
///
/// @param reason   why
/// @param operator name of the operator; "operator" when absent
/// @param step     act only if the saga waits for this step; whatever it waits for when absent
record SagaOperationRequest(
        @NotNull(message = Text.MISSING) @Size(max = 1_000, message = Text.TOO_LONG) @Text(blank = false)
        String reason,

        @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text(blank = false) @Nullable
        String operator,

        @Size(max = Text.SHORT, message = Text.TOO_LONG) @Text @Nullable
        String step) {
    /// Of several wrong fields, the first of these is reported.
    static final List<String> FIELDS = List.of("step", "operator", "reason");

    Operation operation(Operation.Action action) {
        return new Operation(
                action, Objects.requireNonNullElse(step, ""), Objects.requireNonNullElse(operator, "operator"), reason);
    }
}
