package io.highwater.saga.engine;

import java.util.UUID;

/// What a received message means to a kind of saga; see [SagaDefinition#inputs].
public sealed interface Input {
    /// Start a saga with this data.
    record Start(String businessKey, Object data) implements Input {}

    /// Cancel the saga about this key.
    record Cancel(String businessKey, String reason) implements Input {}

    /// A reply that names its saga.
    record ReplyTo(UUID sagaId) implements Input {}

    /// A reply that names what its saga is about.
    record ReplyAbout(String businessKey) implements Input {}
}
