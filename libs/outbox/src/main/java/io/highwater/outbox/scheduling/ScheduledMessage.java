package io.highwater.outbox.scheduling;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A message that is yet to be sent, or a recurring schedule.
///
/// @param id identifies it for the actions of [ScheduledMessages]. A message that replaces it by name has the same id
/// @param key null if the key is binary or absent
/// @param dueAt the due time, or that of the next occurrence. A paused schedule skips it
/// @param recurrence the cron expression with its zone, or the interval; null for a message that is sent once
/// @param error why the outbox table has refused it, or null
/// @param tenant null in an application without tenants
public record ScheduledMessage(
        long id,
        @Nullable String name,
        State state,
        String topic,
        @Nullable String key,
        String type,
        Instant dueAt,
        @Nullable String recurrence,
        @Nullable String error,
        @Nullable String tenant) {
    /// Whether and how the message will be sent.
    public enum State {
        /// It will be sent once.
        WAITING,

        /// It is sent at each occurrence.
        RECURRING,

        /// It is not sent until it is resumed.
        PAUSED,

        /// It was a [RecurringMessage] bean, which this instance does not have. Only an instance that has it sends it.
        STOPPED
    }
}
