package io.highwater.saga;

import java.util.UUID;

/// The application event that is published when an erasure deletes a saga. An `@EventListener` runs in the transaction
/// that deletes it. If it throws, no saga is erased.
public record SagaErased(UUID sagaId, String type, String businessKey) {}
