package io.highwater.outbox;

import io.highwater.outbox.scheduling.ScheduleRefusedException;
import java.util.UUID;

/// Publishes messages with the caller's transaction: committed together with its changes, or not at all.
///
/// While a read model's replay handles a message for the second time, the outbox appends and cancels nothing.
public interface Outbox {
    /// Appends a message. Correlation, causation and trace context default to the message being handled and the
    /// current span. If the payload's [OutboxSerializer] throws, so does this method, and nothing is stored.
    ///
    /// @return the message id (`ce_id`)
    /// @throws IllegalStateException without a transaction of the outbox's data source, or after it has ended
    /// @throws IllegalArgumentException if the topic or headers are invalid, if another class has the
    /// payload's type,
    ///     or if a listener would not read the same values from the payload's JSON
    /// @throws org.springframework.dao.DataIntegrityViolationException if a limit of the table is exceeded, such as
    ///     900,000 bytes for the payload. The transaction then fails, even if the exception is caught
    /// @throws org.springframework.dao.TransientDataAccessResourceException if the schema registry is down
    UUID append(OutboxMessage message);

    /// Appends `payload`, which may be of any type that an [OutboxMessage] accepts.
    default UUID append(String topic, String key, Object payload) {
        return append(OutboxMessage.of(topic, key, payload));
    }

    /// Appends a message that is published when it is due, and replaces a waiting message of the same name.
    /// Payload, headers, trace context and causation id are captured by this call. A recurring schedule keeps its
    /// place if its recurrence is unchanged. This also throws the exceptions of [#append(OutboxMessage)].
    ///
    /// @throws IllegalArgumentException if the schedule recurs, and has no name
    /// @throws ScheduleRefusedException if a single message has the name of a declared schedule
    /// @throws io.highwater.outbox.schema.SetupException if the table of scheduled messages is missing or outdated
    /// @throws org.springframework.dao.DataIntegrityViolationException if a limit of the [Schedule] is exceeded.
    ///     The transaction then fails, even if the exception is caught
    /// @throws UnsupportedOperationException if the implementation does not override this method
    default ScheduleResult append(OutboxMessage message, Schedule schedule) {
        throw new UnsupportedOperationException(getClass().getName() + " does not schedule messages");
    }

    /// Cancels the scheduled message with this name, unless it was already moved to the outbox. Blocks while
    /// another transaction is sending or changing that message.
    ///
    /// @throws IllegalStateException without a transaction of the outbox's data source
    /// @throws ScheduleRefusedException if the name is that of a declared schedule
    /// @throws UnsupportedOperationException if the implementation does not override this method
    default CancelResult cancel(String name) {
        throw new UnsupportedOperationException(getClass().getName() + " does not schedule messages");
    }

    /// Throws what [#append(OutboxMessage)] would throw for the message's key, payload or headers, but stores nothing
    /// and leaves the transaction intact. A serializer's other failures, such as an outage, are left to `append`.
    default void validate(OutboxMessage message) {}
}
