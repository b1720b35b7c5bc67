package io.highwater.saga.engine;

import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.internal.ElementRange;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The statuses of one step's elements, stored as ranges. Only a few elements are in flight at a time, so there are few
/// ranges however long the list is.
///
/// Lives for one call; not thread-safe.
final class ElementStatuses {
    /// The status of each range, by its first index. A range ends where the next one begins.
    private final NavigableMap<Integer, StepStatus> ranges = new TreeMap<>();

    private int count;

    /// Appends a range that ends at this index.
    void addUpTo(int last, StepStatus status) {
        ranges.put(count, status);
        count = last + 1;
    }

    /// Returns the number of elements, which is 0 until the step has read its list.
    int count() {
        return count;
    }

    StepStatus get(int index) {
        return Objects.requireNonNull(ranges.floorEntry(index)).getValue();
    }

    void set(int index, StepStatus status) {
        if (index + 1 < count) {
            ranges.put(index + 1, get(index + 1));
            ranges.remove(index + 1, status);
        }
        if (index > 0 && get(index - 1) == status) {
            ranges.remove(index);
        } else {
            ranges.put(index, status);
        }
    }

    /// Returns a lazy stream of the indexes of the elements with a matching status, in ascending order.
    IntStream ascending(Predicate<StepStatus> wanted) {
        return ranges.keySet().stream()
                .filter(first -> wanted.test(get(first)))
                .flatMapToInt(first -> IntStream.rangeClosed(first, lastFrom(first)));
    }

    /// Returns a lazy stream of the indexes of the elements with a matching status, in descending order.
    IntStream descending(Predicate<StepStatus> wanted) {
        return ranges.descendingKeySet().stream()
                .filter(first -> wanted.test(get(first)))
                .flatMapToInt(first -> IntStream.iterate(lastFrom(first), index -> index >= first, index -> index - 1));
    }

    List<StepState> toStates(String step) {
        return ranges.keySet().stream()
                .map(first -> new StepState(new ElementRange(step, first, lastFrom(first)).toString(), get(first)))
                .toList();
    }

    private int lastFrom(int first) {
        return Objects.requireNonNullElse(ranges.higherKey(first), count) - 1;
    }
}
