package io.highwater.saga.engine;

import java.util.UUID;

/// The meaning of a received message for a saga type; see [SagaDefinition#inputs].
public sealed interface Input {
    /// A request to start a saga with this data.
    record Start(String businessKey, Object data) implements Input {}

    /// A request to cancel the saga with this business key.
    ///
    /// @param operator the operator who asks; empty for anyone else
    record Cancel(String businessKey, String reason, String operator) implements Input {}

    /// A reply that is addressed by saga id.
    record ReplyTo(UUID sagaId) implements Input {}

    /// A reply that is addressed by business key.
    record ReplyAbout(String businessKey) implements Input {}
}
