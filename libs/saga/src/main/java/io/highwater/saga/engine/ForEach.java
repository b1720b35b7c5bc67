package io.highwater.saga.engine;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Makes a step that runs once for each element of a list in the saga's data.
///
/// ```java
/// Step<Trip> hotels = ForEach.of(Trip::stays, Stay.class)
///         .maxConcurrency(5)
///         .collect(Trip::withStays)
///         .step(compensatable("book-hotel", bookStay, cancelStay));
/// ```
///
/// The element is the data of the inner step: its commands are built from it, and its replies change it. Each element
/// has its own command id, attempts and timeout, and is named like `book-hotel[0]` in timelines and operations. Equal
/// elements stay distinct. Replies must name their command as their cause, as those of a listener do.
///
/// Elements begin in the order of the list. When one is refused, no further one begins, and those that have begun are
/// compensated in reverse order. An empty list omits the step.
///
/// Thread-safety: immutable.
///
/// @param <D> the saga's data
/// @param <E> an element; stored as JSON, under the rules for the data, but without its migrations
public final class ForEach<D, E> {
    /// A saga whose data has a longer list does not start. If the list grows beyond this later, the saga fails before
    /// the step sends anything.
    public static final int MAX_ELEMENTS = 10_000;

    /// The awaited elements are part of the saga's state, which is written for each reply.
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

    /// @param list returns the elements, none of them null. It may compute them, to add what their commands need from
    ///             the rest of the data. It has no effects, and may be called several times
    public static <D, E> ForEach<D, E> of(Function<D, ? extends List<? extends E>> list, Class<E> elementType) {
        return new ForEach<>(list, elementType, DEFAULT_CONCURRENCY, null);
    }

    /// The same, with at most so many commands or compensations awaited at once: from 1 to 100, by default 10.
    public ForEach<D, E> maxConcurrency(int limit) {
        if (limit < 1 || limit > MAX_CONCURRENCY) {
            throw new IllegalArgumentException(
                    "maxConcurrency must be from 1 to %s but is %s".formatted(MAX_CONCURRENCY, limit));
        }
        return new ForEach<>(list, elementType, limit, collector);
    }

    /// The same, but the elements go back into the saga's data, as their replies have changed them. That happens
    /// when the step and those beside it have ended, or when the saga turns back there, so some elements may have
    /// no reply. It happens again after a compensation that has an `onReply`.
    ///
    /// @param update gets all elements in their order, and returns the new data, as for [Exchange#onReply]
    public ForEach<D, E> collect(BiFunction<D, List<E>, D> update) {
        return new ForEach<>(list, elementType, maxConcurrency, update);
    }

    /// The step for the saga's definition. It has the name and the kind of the inner one, and can have a condition and
    /// run in parallel with others.
    ///
    /// @param each a compensatable or retriable step without a condition, whose name has at most 53 characters
    /// @throws IllegalArgumentException for any other step
    public Step<D> step(Step<E> each) {
        return new ElementStep<>(each, list, elementType, maxConcurrency, collector).asStep();
    }
}
