package io.highwater.saga.engine;

import java.time.Instant;
import java.util.Optional;

/// Tells how far the participants have got with the commands of all sagas. A command topic stands for its participant.
@FunctionalInterface
public interface ParticipantProgress {
    /// Knows of no answer, so that every timer runs.
    ParticipantProgress NONE = (_, _) -> Optional.empty();

    /// The answer to a command.
    ///
    /// @param sentAt when the command was first sent
    /// @param answeredAt when its saga got the reply
    record Answer(Instant sentAt, Instant answeredAt) {}

    /// Returns the latest answer since `time` to a command that was sent to this topic no later than `time`.
    Optional<Answer> lastAnswerAhead(String topic, Instant time);
}
