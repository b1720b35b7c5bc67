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
}
