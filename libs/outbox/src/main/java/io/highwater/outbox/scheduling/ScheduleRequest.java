package io.highwater.outbox.scheduling;

import java.util.List;
import java.util.UUID;
import org.springframework.util.Assert;

/// Who acts on a scheduled message, and why. Both are kept in the table `outbox_scheduled_action`.
///
/// @param operator 1 to 1,000 characters
/// @param reason up to 1,000 characters
/// @param id makes the request safe to repeat: the same action on the same message with this id does nothing
public record ScheduleRequest(String operator, String reason, UUID id) {
    /// @throws IllegalArgumentException if the operator is blank, or a text is too long or has a NUL character
    public ScheduleRequest {
        Assert.hasText(operator, "the operator must not be blank");
        for (var text : List.of(operator, reason)) {
            Assert.isTrue(
                    text.length() <= 1_000 && text.indexOf('\0') < 0,
                    "operator and reason must have at most 1,000 characters each, and no NUL");
        }
    }

    /// Creates a request with a new id.
    public ScheduleRequest(String operator, String reason) {
        this(operator, reason, UUID.randomUUID());
    }
}
