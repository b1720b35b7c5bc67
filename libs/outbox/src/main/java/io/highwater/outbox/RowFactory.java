package io.highwater.outbox;

import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.row.Row;
import java.time.Clock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Validates a message and builds its row, identically for every [Outbox] implementation.
///
/// @param requireTransaction checks for a transaction, given a description of the operation for its error message
record RowFactory(
        String source, Consumer<String> requireTransaction, MessageEncoder encoder, TraceContext traces, Clock clock) {
    /// @throws org.springframework.dao.DataIntegrityViolationException if a limit of the table is exceeded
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
                encoded.headers());
    }

    /// Builds the row like [#rowOf(OutboxMessage)], and also checks the limits of the schedule.
    Row rowOf(OutboxMessage message, Schedule schedule) {
        var row = rowOf(message);
        MessageScheduler.requireWithinLimits(schedule);
        return row;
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
