package io.highwater.saga.engine;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.engine.SagaState.Withdrawn;
import io.highwater.saga.engine.TimelineEntry.What;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Watches the commands of skipped steps. A withdrawal can reach the participant too late, and the work is then done
/// twice. This holds for a running saga and an ended one alike, and needs neither its data nor its definition.
record WithdrawnCommands(SagaState state, Instant now) {

    /// Escalates to an operator if the reply is the success of a withdrawn command. Returns empty for other replies.
    ///
    /// @param definition null if it is missing, in which case every reply that names the command counts
    Optional<Moved> replied(@Nullable SagaDefinition<?> definition, UUID sagaId, Replied reply) {
        return state.withdrawn().stream()
                .filter(it -> !it.hasRun())
                .filter(it -> reply.causedBy().equals(state.commandId(sagaId, it.leg(), it.step()))
                        ? definition == null || isSuccess(definition, it, reply)
                        : definition != null && fitsByType(definition, sagaId, it, reply))
                .findFirst()
                .map(it -> escalate(it, reply));
    }

    /// Takes note that an operator has dealt with a step that ran after all. Otherwise returns empty.
    Optional<Moved> resolved(Operation operation) {
        return state.ranAfterSkip().stream()
                .filter(_ -> operation.action() == Operation.Action.RESOLVE)
                .filter(it -> List.of("", it.step()).contains(operation.step()))
                .findFirst()
                .map(done -> moved(
                        state.withdrawn().stream()
                                .filter(it -> !it.equals(done))
                                .toList(),
                        new TimelineEntry(
                                now, What.OPERATOR_RESOLVED, operation.operator(), done.step(), operation.reason())));
    }

    private boolean fitsByType(SagaDefinition<?> definition, UUID sagaId, Withdrawn command, Replied reply) {
        return isSuccess(definition, command, reply)
                && !state.hasCommand(sagaId, reply.causedBy())
                && state.awaiting().stream()
                        .noneMatch(it -> definition.replies(it.leg(), it.step()).takes(reply.message()));
    }

    private static boolean isSuccess(SagaDefinition<?> definition, Withdrawn command, Replied reply) {
        var replies = definition.replies(command.leg(), command.step());
        return replies.takes(reply.message()) && !replies.isRefusal(reply.message());
    }

    private Moved escalate(Withdrawn command, Replied reply) {
        var why = "the %s was skipped, but has run after all: %s".formatted(command.leg(), reply.name());
        return moved(
                state.withdrawn().stream()
                        .map(it -> it.equals(command) ? new Withdrawn(it.leg(), it.step(), true) : it)
                        .toList(),
                new TimelineEntry(now, What.OPERATOR_NEEDED, TimelineEntry.SAGA, command.step(), why));
    }

    private Moved moved(List<Withdrawn> withdrawn, TimelineEntry entry) {
        return new Moved(state.withWithdrawn(withdrawn), List.of(), List.of(entry));
    }
}
