package io.highwater.saga.engine;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds a step that runs once for each element of a list in the saga's data.
///
/// ```java
/// Step<Trip> hotels = ForEach.of(Trip::stays, Stay.class)
///         .maxConcurrency(5)
///         .collect(Trip::withStays)
///         .step(compensatable("book-hotel", bookStay, cancelStay));
/// ```
///
/// The element is the data of the inner step: commands are built from it, and replies change it. Each element has its
/// own command id, attempts and timeout, and a name like `book-hotel[0]` in timelines and operations. Equal elements
/// stay distinct. A reply must have its command's id as its causation id, as a listener's replies do.
///
/// Elements begin in list order. When one is refused, no further one begins, and those that have begun are compensated
/// in reverse order. If the list is empty, the step is omitted.
///
/// Thread-safety: immutable.
///
/// @param <D> the type of the saga's data
/// @param <E> the element type; stored as JSON under the same rules as the data, but without its migrations
public final class ForEach<D, E> {
    /// Maximum length of the list. A saga with a longer list does not start. If the list exceeds the limit later,
    /// the saga fails before the step sends anything.
    public static final int MAX_ELEMENTS = 10_000;

    /// Limits the awaited elements, because they are part of the saga's state, which is written for each reply.
    private static final int MAX_CONCURRENCY = 100;

    private static final int DEFAULT_CONCURRENCY = 10;

    private final Function<D, ? extends List<? extends E>> list;
    private final Class<E> elementType;
    private final int maxConcurrency;
    private final @Nullable BiFunction<D, List<E>, D> collector;

    private ForEach(
            Function<D, ? extends List<? extends E>> list,
            Class<E> elementType,
            int maxConcurrency,
            @Nullable BiFunction<D, List<E>, D> collector) {
        this.list = list;
        this.elementType = elementType;
        this.maxConcurrency = maxConcurrency;
        this.collector = collector;
    }

    /// @param list returns the elements, none of them null. It may compute them, to include other data that their
    ///     commands need. It must have no side effects, because it may be called several times
    public static <D, E> ForEach<D, E> of(Function<D, ? extends List<? extends E>> list, Class<E> elementType) {
        return new ForEach<>(list, elementType, DEFAULT_CONCURRENCY, null);
    }

    /// Returns a copy that awaits at most `limit` commands or compensations at once: 1 to 100, by default 10.
    public ForEach<D, E> maxConcurrency(int limit) {
        if (limit < 1 || limit > MAX_CONCURRENCY) {
            throw new IllegalArgumentException(
                    "maxConcurrency must be from 1 to %s but is %s".formatted(MAX_CONCURRENCY, limit));
        }
        return new ForEach<>(list, elementType, limit, collector);
    }

    /// Returns a copy that writes the elements, as changed by their replies, back into the saga's data. This
    /// happens when the step and its parallel steps have ended, or when the saga begins to compensate there, so
    /// some elements may have no reply. It happens again after a compensation that has an `onReply`.
    ///
    /// @param update receives all elements in order and returns the new data, as for [Exchange#onReply]
    public ForEach<D, E> collect(BiFunction<D, List<E>, D> update) {
        return new ForEach<>(list, elementType, maxConcurrency, update);
    }

    /// Returns the step to add to the saga's definition. It has the name and kind of the inner step, and can have a
    /// condition and run in parallel with others.
    ///
    /// @param each a compensatable or retriable step without a condition, whose name has at most 53 characters
    /// @throws IllegalArgumentException for any other step
    public Step<D> step(Step<E> each) {
        return new ElementStep<>(each, list, elementType, maxConcurrency, collector).asStep();
    }
}
