package io.highwater.ledger;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Resumes a saga, or ends it as recorded in the Kafka log.
///
/// @param from the state that the saga must still have, unless `messages` lead to its end
/// @param sagaId for [Action#REBUILD], the saga id that the logged commands carry
/// @param messages the logged messages of the saga's order
public record SagaRepair(
        UUID orderId, Action action, Optional<SagaEntry> from, Optional<UUID> sagaId, List<LoggedMessage> messages)
        implements Repair {
    /// The kind of saga repair.
    public enum Action {
        /// Starts a saga that was lost before its first command reached the log.
        START,
        /// Rebuilds a saga whose stored state is behind the log.
        REBUILD,
        /// Resends the saga's command, which may be a dead letter while the next attempt is minutes away.
        RETRY
    }

    public SagaRepair {
        if ((action == Action.REBUILD) != sagaId.isPresent()) {
            throw new IllegalArgumentException("a sagaId is needed for REBUILD, and only for that");
        }
        messages = List.copyOf(messages);
    }

    public static SagaRepair retry(SagaEntry saga) {
        return new SagaRepair(saga.orderId(), Action.RETRY, Optional.of(saga), Optional.empty(), List.of());
    }

    @Override
    public String key() {
        return orderId.toString();
    }

    @Override
    public String describe() {
        return switch (action) {
            case START -> "start the saga";
            case REBUILD -> "rebuild the saga from its commands and replies";
            case RETRY -> "send the saga's command again";
        };
    }
}
