package io.highwater.outbox;

import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.row.Limits;
import io.highwater.outbox.internal.row.Row;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.scheduling.ScheduleHeaders;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.util.Assert;

/// Validates a message and builds its row, identically for every [Outbox] implementation.
///
/// @param requireTransaction checks for a transaction, given a description of the operation for its error message
record RowFactory(
        String source,
        Consumer<String> requireTransaction,
        MessageEncoder encoder,
        TraceContext traces,
        Clock clock,
        CurrentTenant tenant) {
    private static final int MAX_NAME_CHARS = 256;

    /// Ten years. A longer delay is treated as a mistake, such as milliseconds read as seconds.
    private static final Duration MAX_DELAY = Duration.ofDays(3_653);

    /// @throws DataIntegrityViolationException if a limit of the table is exceeded
    Row rowOf(OutboxMessage message) {
        var type = encoder.typeOf(message);
        requireTransaction.accept(type + " was appended to the outbox");
        requireOrdinary(message.topic());
        var id = message.id() == null ? UuidV7.next(clock) : message.id();
        var encoded = encoder.encode(message, type);
        var trace = message.traceparent() == null ? traces.current() : new TraceContext.Headers(message.traceparent());
        return new Row(
                id.toString(),
                encoded.content(),
                encoded.type(),
                message.subject() == null ? message.key() : message.subject(),
                trace.traceparent(),
                trace.tracestate(),
                correlationId(message),
                causationId(message),
                tenant.hasTenants() ? HeaderColumn.withTenant(encoded.headers(), tenant.get()) : encoded.headers());
    }

    /// Builds the row like [#rowOf(OutboxMessage)], and also checks the limits of the schedule.
    Row rowOf(OutboxMessage message, Schedule schedule) {
        Assert.isTrue(schedule.recurrence() == null || schedule.name() != null, "a recurring schedule needs a name");
        var row = schedule.recurrence() == null ? rowOf(message) : recurringRowOf(message);
        requireWithinLimits(schedule);
        return row;
    }

    /// Adds empty [ScheduleHeaders], so that they are listed as text for spring-kafka. The current trace is left out,
    /// because it would never end.
    private Row recurringRowOf(OutboxMessage message) {
        return new RowFactory(source, requireTransaction, encoder, TraceContext.NONE, clock, tenant)
                .rowOf(message.withHeader(ScheduleHeaders.TIME, "").withHeader(ScheduleHeaders.OCCURRENCES, ""));
    }

    /// Uses the system clock, because a test may set the application's `Clock` far from the database's.
    private static void requireWithinLimits(Schedule schedule) {
        if (schedule.name() != null) {
            Limits.requireText("name of the schedule", schedule.name(), MAX_NAME_CHARS);
        }
        var delay = schedule.time() == null ? schedule.delay() : Duration.between(Instant.now(), schedule.time());
        if (delay != null && delay.compareTo(MAX_DELAY) > 0) {
            throw new DataIntegrityViolationException("the message is due in %s days, but the outbox allows %s"
                    .formatted(delay.toDays(), MAX_DELAY.toDays()));
        }
    }

    private static @Nullable String correlationId(OutboxMessage message) {
        return message.correlationId() != null
                ? message.correlationId()
                : CurrentMessage.get().map(Envelope::correlationId).orElse(null);
    }

    private static @Nullable String causationId(OutboxMessage message) {
        return message.causationId() != null
                ? message.causationId()
                : CurrentMessage.get().map(Envelope::id).orElse(null);
    }

    /// Rejects the invalid topic names that the table accepts, which would end up in the relay's quarantine.
    private static void requireOrdinary(String topic) {
        if (topic.startsWith("__") || topic.equals(".") || topic.equals("..")) {
            throw new IllegalArgumentException("no message may be sent to the topic " + topic);
        }
    }
}
