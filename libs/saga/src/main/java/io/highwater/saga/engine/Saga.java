package io.highwater.saga.engine;

import io.highwater.saga.engine.internal.ElementValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// One running saga.
///
/// @param id the saga id, which is the record key of its commands
/// @param businessKey identifies the saga's subject, such as an order; one saga of a type has it at a time
/// @param data the saga's data as of the beginning of its current stage
/// @param replies the replies that change the data, and early messages for waits, keyed by leg and step:
///     `ACTION/book-hotel`. The engine also keeps the elements of a [ForEach] here
public record Saga<D>(UUID id, String businessKey, D data, Map<String, Object> replies) {
    private static final String MOVE = "MOVE/";
    private static final String INDEX = "INDEX";

    public Saga {
        replies = Map.copyOf(replies);
    }

    /// Creates a saga that has no replies yet.
    public Saga(UUID id, String businessKey, D data) {
        this(id, businessKey, data, Map.of());
    }

    Optional<Object> reply(Leg leg, String step) {
        return Optional.ofNullable(replies.get(leg + "/" + step));
    }

    Saga<D> withReply(Leg leg, String step, Object reply) {
        return with(leg + "/" + step, reply);
    }

    Saga<D> withoutReply(Leg leg, String step) {
        var fewer = new HashMap<>(replies);
        fewer.remove(leg + "/" + step);
        return new Saga<>(id, businessKey, data, fewer);
    }

    /// Returns the `movedBy` messages that are kept until the current stage ends, in arrival order.
    List<Object> earlyMoves() {
        return Stream.iterate(0, number -> replies.containsKey(MOVE + number), number -> number + 1)
                .map(number -> Objects.requireNonNull(replies.get(MOVE + number)))
                .toList();
    }

    Saga<D> withEarlyMove(Object message) {
        return with(MOVE + earlyMoves().size(), message);
    }

    Saga<D> withoutEarlyMoves() {
        var fewer = new HashMap<>(replies);
        fewer.keySet().removeIf(key -> key.startsWith(MOVE));
        return new Saga<>(id, businessKey, data, fewer);
    }

    ElementValues elements(String step) {
        return (ElementValues) Objects.requireNonNull(replies.get(ElementValues.keyOf(step)), step);
    }

    Saga<D> withElements(String step, ElementValues values) {
        return with(ElementValues.keyOf(step), values);
    }

    /// Returns the view of the saga for one element's functions, in which the element is the data.
    <E> Saga<E> forElement(int index, E element) {
        return new Saga<>(id, businessKey, element, Map.of(INDEX, index));
    }

    int index() {
        if (replies.get(INDEX) instanceof Integer index) {
            return index;
        }
        throw new IllegalStateException("only the commands of a ForEach have an index");
    }

    private Saga<D> with(String key, Object value) {
        var more = new HashMap<>(replies);
        more.put(key, value);
        return new Saga<>(id, businessKey, data, more);
    }

    Saga<D> withData(D changed) {
        return new Saga<>(id, businessKey, changed, replies);
    }
}
