package io.highwater.ledger;

import java.util.Set;
import java.util.UUID;

/// The saga of an order, or of its return.
///
/// @param state           as `GET /sagas` names it
/// @param step            the one that it waits for; empty when it has ended
/// @param failed          whether it compensates, or has done so
/// @param awaitedCommands ids of the commands whose replies it lacks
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
