package io.highwater.ledger;

import java.util.Set;
import java.util.UUID;

/// The ledger entry of an order saga or a return saga.
///
/// @param state the saga's state, as reported by `GET /sagas`, or [#ERASED]
/// @param step the step that the saga is waiting for; empty if the saga has ended
/// @param failed whether the saga is compensating or has compensated
/// @param awaitedCommands the ids of the commands whose replies are outstanding
public record SagaEntry(UUID orderId, UUID sagaId, String state, String step, boolean failed, Set<UUID> awaitedCommands)
        implements Entry {
    /// The state of a saga that an erasure has deleted, and that must not be rebuilt.
    public static final String ERASED = "ERASED";

    public boolean hasEnded() {
        return awaitedCommands.isEmpty();
    }

    @Override
    public String key() {
        return orderId.toString();
    }
}
