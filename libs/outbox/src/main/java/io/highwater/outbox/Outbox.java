package io.highwater.outbox;

import java.util.UUID;

/// Publishes messages with the caller's transaction: committed together with its changes, or not at all.
public interface Outbox {
    /// Appends a message. Correlation, causation and trace default to the message being handled and the current
    /// span. If the payload's [OutboxSerializer] throws, so does this method, and the message is not stored.
    ///
    /// @return the id under which the message travels (`ce_id`)
    /// @throws IllegalStateException    without a transaction of the outbox's data source, or after its end
    /// @throws IllegalArgumentException when topic or headers are invalid, or when a listener could not read the
    ///     payload and `highwater.outbox.read-back` is `true`
    /// @throws org.springframework.dao.DataIntegrityViolationException beyond a limit of the table,
    ///     such as 900,000 bytes for the payload. The transaction then fails, even if the exception is caught
    /// @throws org.springframework.dao.TransientDataAccessResourceException if the serializer's schema registry is
    ///     down
    UUID append(OutboxMessage message);

    /// Appends `payload`, of any kind that an [OutboxMessage] takes.
    default UUID append(String topic, String key, Object payload) {
        return append(OutboxMessage.of(topic, key, payload));
    }

    /// Appends a message that is published when it is due, and replaces a waiting message of the same name. Payload,
    /// headers, trace and cause are fixed now. This needs `highwater.outbox.scheduling.enabled=true`,
    /// and throws what [#append(OutboxMessage)] throws.
    ///
    /// @throws IllegalStateException if scheduling is not enabled
    /// @throws org.springframework.dao.DataIntegrityViolationException beyond a limit of the [Schedule]. The
    ///     transaction then fails, even if the exception is caught
    /// @throws UnsupportedOperationException from an implementation that does not override this method
    default ScheduleResult append(OutboxMessage message, Schedule schedule) {
        throw new UnsupportedOperationException(getClass().getName() + " does not schedule messages");
    }

    /// Cancels the scheduled message of this name, unless it has gone into the outbox. If another transaction is
    /// sending or changing that message, this method waits for it.
    ///
    /// @throws IllegalStateException without a transaction of the outbox's data source, or without scheduling
    /// @throws UnsupportedOperationException from an implementation that does not override this method
    default CancelResult cancel(String name) {
        throw new UnsupportedOperationException(getClass().getName() + " does not schedule messages");
    }
}
