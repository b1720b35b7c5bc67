package io.highwater.saga.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.saga.engine.internal.ElementName;
import java.util.UUID;
import java.util.stream.Stream;

/// Derives a command's id from the saga id, the step and the leg, so that a resent command has the same id on any
/// instance and after any crash.
///
/// The command of an element has a version 8 UUID, for which RFC 9562 allows a custom layout. Its upper half is that of
/// the step's command id. Its lower half is that of the saga id, with the element's index in the last 16 bits. The
/// participant library relies on this layout to distinguish elements.
final class CommandIds {
    private static final long VERSION_BITS = 0xF000;
    private static final long VERSION_8 = 0x8000;
    private static final long INDEX_BITS = 0xFFFF;

    private CommandIds() {}

    static UUID of(UUID sagaId, Leg leg, String step) {
        return UUID.nameUUIDFromBytes((sagaId + "/" + leg + "/" + step).getBytes(UTF_8));
    }

    static UUID of(UUID sagaId, Leg leg, ElementName element) {
        return withIndex(of(sagaId, leg, element.step()), sagaId, element.index());
    }

    /// Returns the element index in a command id. The result is meaningless unless the command is an element's.
    static int indexIn(UUID id) {
        return (int) (id.getLeastSignificantBits() & INDEX_BITS);
    }

    /// Whether a saga with these steps has a command with this id.
    static boolean contain(UUID id, UUID sagaId, Stream<String> steps) {
        return id.equals(of(sagaId, Leg.REJECTION, SagaDefinition.REJECTION))
                || steps.flatMap(step -> Stream.of(of(sagaId, Leg.ACTION, step), of(sagaId, Leg.COMPENSATION, step)))
                        .anyMatch(ofStep -> id.equals(ofStep) || id.equals(withIndex(ofStep, sagaId, indexIn(id))));
    }

    private static UUID withIndex(UUID ofStep, UUID sagaId, int index) {
        return new UUID(
                (ofStep.getMostSignificantBits() & ~VERSION_BITS) | VERSION_8,
                (sagaId.getLeastSignificantBits() & ~INDEX_BITS) | index);
    }
}
