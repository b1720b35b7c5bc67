package io.highwater.saga.engine;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// The commands and replies of a saga, as read from its topics.
///
/// @param commands the ids of the commands that the saga has sent. Other ids are ignored
/// @param replies the replies to apply, by the id of their command
/// @param failure why the saga began to compensate, used if no refusal explains it; [Failure#NONE] if it did not
/// @param withdrawn the ids of the commands that the saga has withdrawn
public record SagaHistory(
        Instant startedAt, Set<UUID> commands, Map<UUID, Object> replies, Failure failure, Set<UUID> withdrawn) {
    public SagaHistory {
        withdrawn = Set.copyOf(withdrawn);
        commands = Set.copyOf(commands);
        replies = Map.copyOf(replies);
    }

    /// Creates the history of a saga in which no step was skipped.
    public SagaHistory(Instant startedAt, Set<UUID> commands, Map<UUID, Object> replies, Failure failure) {
        this(startedAt, commands, replies, failure, Set.of());
    }
}
