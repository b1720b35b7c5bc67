package io.highwater.listeners.internal.handle;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.OutboxMessage;
import java.util.UUID;

/// Tells a participant not to execute a saga's command, because an operator has skipped its step. It follows the
/// command on its topic, with its key. Its subject is the command's id too, so that a listener need not decode it.
@MessageType(CommandWithdrawn.TYPE)
public record CommandWithdrawn(UUID commandId) {
    public static final String TYPE = "io.highwater.CommandWithdrawn.v1";

    public OutboxMessage toMessage(String topic, UUID sagaId) {
        return OutboxMessage.of(topic, sagaId.toString(), this).withSubject(commandId.toString());
    }
}
