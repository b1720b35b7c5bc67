package io.highwater.ledger;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Sets a saga going again, or ends it as the log does.
///
/// @param from     what it must still be like, unless the messages lead to its end
/// @param sagaId   for [Action#REBUILD], the id that its commands have in the log
/// @param messages those of its order
public record SagaRepair(
        UUID orderId, Action action, Optional<SagaEntry> from, Optional<UUID> sagaId, List<LoggedMessage> messages)
        implements Repair {
    /// What the saga needs.
    public enum Action {
        /// It was lost before its first command reached the log.
        START,
        /// It lacks what the log has.
        REBUILD,
        /// Its command may be a dead letter, and its next attempt minutes away.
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
