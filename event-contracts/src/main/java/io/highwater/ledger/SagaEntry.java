package io.highwater.ledger;

import java.util.Set;
import java.util.UUID;

/// The ledger entry of an order saga or a return saga.
///
/// @param state the saga's state, as reported by `GET /sagas`
/// @param step the step that the saga is waiting for; empty if the saga has ended
/// @param failed whether the saga is compensating or has compensated
/// @param awaitedCommands the ids of the commands whose replies are outstanding
public record SagaEntry(UUID orderId, UUID sagaId, String state, String step, boolean failed, Set<UUID> awaitedCommands)
        implements Entry {
    public boolean hasEnded() {
        return awaitedCommands.isEmpty();
    }

    @Override
    public String key() {
        return orderId.toString();
    }
}
