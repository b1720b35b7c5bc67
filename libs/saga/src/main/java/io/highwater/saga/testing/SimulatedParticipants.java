package io.highwater.saga.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The replies, signals and exceptions that a test has registered.
final class SimulatedParticipants {
    private final List<Reply> replies = new ArrayList<>();
    private final List<Object> examples = new ArrayList<>();

    private record Reply(Class<?> commandType, Function<Object, Object> build) {}

    <C> void add(Class<C> commandType, Function<C, Object> reply) {
        replies.add(new Reply(commandType, command -> reply.apply(commandType.cast(command))));
    }

    void addExample(Object signalOrException) {
        examples.add(signalOrException);
    }

    List<Object> examples() {
        return List.copyOf(examples);
    }

    /// @throws IllegalStateException if the test has registered no signal or exception of this type
    Object exampleOf(Class<?> type) {
        var method = Throwable.class.isAssignableFrom(type) ? "refusesWith" : "signals";
        return examples.stream()
                .filter(type::isInstance)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "the test lacks %s(new %s(…))".formatted(method, type.getSimpleName())));
    }

    /// @throws IllegalStateException if the test has registered no reply of this type for the command
    Object replyTo(Object command, Class<?> replyType) {
        return replies.stream()
                .filter(reply -> reply.commandType().isInstance(command))
                .map(reply -> reply.build().apply(command))
                .filter(replyType::isInstance)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the test lacks replies(%s.class, command -> new %s(…))"
                        .formatted(command.getClass().getSimpleName(), replyType.getSimpleName())));
    }
}
