package io.highwater.saga.engine;

import io.highwater.saga.engine.internal.ElementValues;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/// One running saga.
///
/// @param id the saga id, which is the record key of its commands
/// @param businessKey identifies the saga's subject, such as a trip; one saga of a type has it at a time
/// @param data the saga's data as of the beginning of its current stage
/// @param replies the replies that change the data, and early messages for waits, keyed by leg and step:
///     `ACTION/book-hotel`. The engine also keeps the elements of a [ForEach] here
public record Saga<D>(UUID id, String businessKey, D data, Map<String, Object> replies) {
    private static final String MOVE = "MOVE/";
    private static final String UNUSABLE = "UNUSABLE/";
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
        return without(leg + "/" + step);
    }

    /// Returns the early message for which this wait's `onMessage` has thrown.
    Optional<Object> unusable(String wait) {
        return Optional.ofNullable(replies.get(UNUSABLE + wait));
    }

    Saga<D> withUnusable(String wait, Object message) {
        return with(UNUSABLE + wait, message);
    }

    Saga<D> withoutUnusable(String wait) {
        return without(UNUSABLE + wait);
    }

    /// Returns the `movedBy` messages that are not applied yet, numbered in arrival order.
    SortedMap<Integer, Object> earlyMoves() {
        var moves = new TreeMap<Integer, Object>();
        replies.forEach((key, message) -> {
            if (key.startsWith(MOVE)) {
                moves.put(Integer.valueOf(key.substring(MOVE.length())), message);
            }
        });
        return moves;
    }

    Saga<D> withEarlyMove(Object message) {
        var moves = earlyMoves();
        return with(MOVE + (moves.isEmpty() ? 0 : moves.lastKey() + 1), message);
    }

    Saga<D> withoutEarlyMove(int number) {
        return without(MOVE + number);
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

    private Saga<D> without(String key) {
        var fewer = new HashMap<>(replies);
        fewer.remove(key);
        return new Saga<>(id, businessKey, data, fewer);
    }

    Saga<D> withData(D changed) {
        return new Saga<>(id, businessKey, changed, replies);
    }
}
