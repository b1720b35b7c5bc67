package io.highwater.saga.engine;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// What the topics know of a saga.
///
/// @param commands ids of the commands that it has sent. Other ids do no harm
/// @param replies  those that count, by the id of their command
/// @param failure  why it has begun to compensate, for the case that no refusal tells; [Failure#NONE] if it has not
public record SagaHistory(Instant startedAt, Set<UUID> commands, Map<UUID, Object> replies, Failure failure) {
    public SagaHistory {
        commands = Set.copyOf(commands);
        replies = Map.copyOf(replies);
    }
}
