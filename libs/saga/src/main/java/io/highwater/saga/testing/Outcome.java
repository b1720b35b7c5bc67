package io.highwater.saga.testing;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of one simulated run of a saga.
///
/// @param faults the faults that were injected
/// @param status `COMPLETED` or `REJECTED`
/// @param failure why the saga was rejected, or [Failure#NONE]
/// @param commands the distinct commands, in the order in which they were first sent
/// @param data the saga's final data
public record Outcome(
        List<Fault> faults,
        SagaStatus status,
        Failure failure,
        List<Command> commands,
        List<TimelineEntry> timeline,
        @Nullable Object data) {
    public Outcome {
        faults = List.copyOf(faults);
        commands = List.copyOf(commands);
        timeline = List.copyOf(timeline);
    }

    /// Whether the code of this local step has taken effect in this leg.
    public boolean ran(Leg leg, String step) {
        return timeline.stream()
                .anyMatch(entry -> entry.what() == TimelineEntry.What.CODE_RAN
                        && entry.step().equals(step)
                        && entry.detail().equals(leg.name()));
    }

    /// Returns the messages of the [#commands].
    public List<Object> messages() {
        return commands.stream().map(Command::message).toList();
    }

    /// Whether a command of this type was sent.
    public boolean sent(Class<?> commandType) {
        return messages().stream().anyMatch(commandType::isInstance);
    }

    /// Whether the saga was `NEEDS_OPERATOR` at some time.
    public boolean neededOperator() {
        return timeline.stream().anyMatch(entry -> entry.what() == TimelineEntry.What.OPERATOR_NEEDED);
    }

    /// Returns a short summary for assertion messages.
    @Override
    public String toString() {
        return "%s under %s, after %s".formatted(status, faults, messages());
    }
}
