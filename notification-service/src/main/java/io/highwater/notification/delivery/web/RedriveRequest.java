package io.highwater.notification.delivery.web;

import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.Text;
import io.highwater.outbox.web.Unquoted;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotNull;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/// The request body of a redrive.
///
/// @param selection required; `{}` selects every dead letter
/// @param dryRun whether to report the selection without redriving it
/// @param ratePerSecond how many deliveries become due each second; default 10
/// @param limit the maximum number of deliveries, oldest first; default 1000
/// @param reason the reason for the audit log; required except for a dry run
/// @param operator the operator's name, if the service runs without tokens; default "operator"
@ResponseStatus(HttpStatus.UNPROCESSABLE_CONTENT)
record RedriveRequest(
        @NotNull(message = "must be given; \\{\\} selects every dead letter")
        DeadLetterSelection selection,

        @Nullable Boolean dryRun,
        @Between(min = 1, max = MAX_RATE) @Nullable Integer ratePerSecond,
        @Between(min = 1, max = MAX_DELIVERIES) @Nullable Integer limit,
        @Text(max = MAX_REASON_CHARS) @Nullable String reason,
        @Text(max = MAX_OPERATOR_CHARS) @Nullable String operator) {
    private static final int MAX_RATE = 1_000;
    private static final int DEFAULT_RATE = 10;
    private static final int MAX_DELIVERIES = 10_000;
    private static final int DEFAULT_DELIVERIES = 1_000;
    static final int MAX_OPERATOR_CHARS = 128;
    static final int MAX_REASON_CHARS = 1_000;

    boolean isDryRun() {
        return Boolean.TRUE.equals(dryRun);
    }

    int rate() {
        return Objects.requireNonNullElse(ratePerSecond, DEFAULT_RATE);
    }

    int most() {
        return Objects.requireNonNullElse(limit, DEFAULT_DELIVERIES);
    }

    String who() {
        return Objects.requireNonNullElse(operator, "operator");
    }

    String why() {
        return Objects.requireNonNullElse(reason, "");
    }

    @AssertTrue(message = "must be given: it is stored in the audit log", payload = Unquoted.class)
    boolean hasReason() {
        return isDryRun() || !why().isBlank();
    }

    @AssertTrue(message = "must not be blank", payload = Unquoted.class)
    boolean hasOperator() {
        return !who().isBlank();
    }
}
