package io.highwater.notification.delivery.web;

import io.highwater.outbox.web.Text;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/// The request body of a discard.
///
/// @param deliveryIds the parked deliveries to give up. Unless all of them are parked, nothing changes
/// @param reason the reason for the audit log
/// @param operator the operator's name, if the service runs without tokens; default "operator"
@ResponseStatus(HttpStatus.UNPROCESSABLE_CONTENT)
record DiscardRequest(
        @NotNull(message = "must be given")
        @Size(min = 1, max = DeadLetterSelection.MAX_IDS, message = "must be 1 to {max} ids")
        List<@NotNull UUID> deliveryIds,

        @NotBlank(message = "must be given: it is stored in the audit log") @Text(max = RedriveRequest.MAX_REASON_CHARS)
        String reason,

        @Text(max = RedriveRequest.MAX_OPERATOR_CHARS) @Nullable
        String operator) {

    String who() {
        return operator == null || operator.isBlank() ? "operator" : operator;
    }
}
