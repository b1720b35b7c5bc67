package io.highwater.outbox.scheduling;

import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import java.util.Objects;
import org.springframework.util.Assert;

/// Declares a recurring schedule, as a bean. Each instance appends it at its start. Only instances that have the bean
/// send it, so it stops when the bean is removed.
///
/// @param schedule a named [Schedule#cron] or [Schedule#every]
public record RecurringMessage(OutboxMessage message, Schedule schedule) {
    /// @throws IllegalArgumentException if the schedule does not recur, or has no name
    public RecurringMessage {
        Assert.isTrue(
                schedule.recurrence() != null && schedule.name() != null,
                "a RecurringMessage needs Schedule.cron or Schedule.every, with a name");
    }

    public String name() {
        return Objects.requireNonNull(schedule.name());
    }
}
