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
/// @param id          its own id: key of its commands
/// @param businessKey what it is about, unique among the sagas of a type: an order id
/// @param data        what it knew when its current stage began
/// @param replies     those that change the data, and early messages for waits; by leg and step: `ACTION/book-hotel`.
///                    The engine also keeps the elements of a [ForEach] here
public record Saga<D>(UUID id, String businessKey, D data, Map<String, Object> replies) {
    private static final String MOVE = "MOVE/";
    private static final String INDEX = "INDEX";

    public Saga {
        replies = Map.copyOf(replies);
    }

    /// At its start.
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

    /// The messages that wait for the end of the stage to move a wait, in the order of their arrival.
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

    /// What the functions of one element see.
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
