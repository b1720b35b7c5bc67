package io.highwater.outbox.participant;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.internal.message.CurrentMessage;
import java.util.Optional;
import java.util.UUID;

/// Recognizes the command for one element of a saga's `ForEach` step by its message id. The id is a version 8 UUID
/// whose lower half is that of the saga id, with the element's index in the last 16 bits. Unlike a header, the id
/// survives every relay, retry and redrive.
final class ElementCommands {
    private static final long INDEX_BITS = 0xFFFF;

    private ElementCommands() {}

    /// Returns the element's index, such as `[3]`, if the current message is an element's command, or else `""`.
    static String suffixOfCurrent(UUID sagaId) {
        return CurrentMessage.get()
                .flatMap(ElementCommands::idOf)
                .filter(id -> id.version() == 8)
                .map(UUID::getLeastSignificantBits)
                .filter(bits -> (bits & ~INDEX_BITS) == (sagaId.getLeastSignificantBits() & ~INDEX_BITS))
                .map(bits -> "[" + (bits & INDEX_BITS) + "]")
                .orElse("");
    }

    private static Optional<UUID> idOf(Envelope message) {
        try {
            return Optional.of(UUID.fromString(message.id()));
        } catch (IllegalArgumentException e) { // Other producers may use any string as an id.
            return Optional.empty();
        }
    }
}
