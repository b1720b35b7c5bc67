package io.highwater.outbox.participant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import java.util.UUID;

/// The key of a step's row.
///
/// @param name the step's name, with the index if it is an element's
record StepId(UUID sagaId, String name) {
    /// Width of `saga_step.step`.
    private static final int MAX_CHARS = 64;

    /// Prefix that turns the name of a step into the name of its compensation.
    private static final String COMPENSATION = "undo:";

    StepId {
        requireLength(name, MAX_CHARS);
    }

    /// Returns the step that the current command asks for. Without that, all elements would count as one step.
    static StepId ofCurrent(UUID sagaId, String step) {
        if (CurrentMessage.isList()) {
            throw new IllegalStateException(("SagaSteps cannot run the step %s in a listener method that takes a list,"
                            + " because it needs the step's own command: take one message in each call")
                    .formatted(step));
        }
        return new StepId(sagaId, step + ElementCommands.suffixOfCurrent(sagaId));
    }

    /// Returns the id of the message that is being handled, or `""` outside a listener.
    static String currentCommandId() {
        return CurrentMessage.get().map(Envelope::id).orElse("");
    }

    boolean isCompensatable() {
        return name.length() <= MAX_CHARS - COMPENSATION.length();
    }

    StepId compensation() {
        return prefixed(COMPENSATION);
    }

    /// Returns the row that records this step's attempts.
    StepId attempts() {
        return prefixed("try:");
    }

    /// Includes the command, because two services of one saga may have a step of this name, and the same provider.
    String idempotencyKey(String commandId, CurrentTenant tenant) {
        return UUID.nameUUIDFromBytes(tenant.qualify("%s/%s/%s".formatted(sagaId, name, commandId))
                        .getBytes(UTF_8))
                .toString();
    }

    private StepId prefixed(String prefix) {
        requireLength(name, MAX_CHARS - COMPENSATION.length());
        return new StepId(sagaId, prefix + name);
    }

    private static void requireLength(String name, int maxChars) {
        if (name.length() > maxChars) {
            throw new IllegalArgumentException("the step %s has more than %s characters".formatted(name, maxChars));
        }
    }

    @Override
    public String toString() {
        return "the step %s of the saga %s".formatted(name, sagaId);
    }
}
