package io.highwater.outbox.consume;

import io.highwater.outbox.Envelope;
import java.util.Set;

/// A typed listener whose topics and message types are known only at run time, such as those of a saga definition. A
/// bean of this type is treated like a `@KafkaListener`, and its class may be annotated with [EveryDelivery].
public interface Receiver {
    /// Returns the consumer group, which is also the name under which the inbox stores the handled messages.
    String group();

    Set<String> topics();

    /// Returns the `@MessageType` classes to handle; a sealed interface stands for all its records. Other types are
    /// skipped. If the set contains `Envelope.class`, other types and major versions arrive as envelopes.
    Set<Class<?>> messages();

    /// Handles a message in its own transaction, to which `@Transactional` applies.
    /// An exception rolls it back, and the message is redelivered.
    void handle(Object message, Envelope envelope);
}
