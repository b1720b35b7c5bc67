package io.highwater.outbox.consume;

import java.util.List;

/// Shows and rebuilds the application's read models, which are the consumer groups that have a [ResetHandler]. Their
/// state is in the database, so each instance gives the same answers.
///
/// Thread-safety: any thread. Each method throws Spring's `DataAccessException` while the database is down.
public interface ReadModels {
    /// Returns the status of each read model, sorted by group.
    List<ReadModelStatus> all();

    /// @throws IllegalArgumentException if the group is no read model
    ReadModelStatus status(String group);

    /// Whether the latest replay, or else the first build, has reached the end of the topics. Ordinary lag after that
    /// does not count.
    ///
    /// @throws IllegalArgumentException if the group is no read model
    default boolean hasCaughtUp(String group) {
        return status(group).state() == ReadModelStatus.State.CAUGHT_UP;
    }

    /// Clears a read model, and has all instances read its topics from the start. It returns once the state is cleared.
    /// A replay that is under way begins again.
    ///
    /// @throws ReplayRefusedException if the group is no read model, or if a topic has lost records and the request
    ///     does not accept that. As after any exception, nothing has changed
    /// @throws IllegalStateException in a transaction
    /// @throws org.apache.kafka.common.KafkaException if the cluster does not answer within five seconds
    ReadModelStatus replay(String group, ReplayRequest request);
}
