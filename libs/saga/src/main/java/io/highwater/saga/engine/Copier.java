package io.highwater.saga.engine;

/// Makes the arguments of a definition's functions, so that what one of them does to its own has no effect. By
/// default it makes no copies, which suits immutable values.
public interface Copier<D> {
    /// @throws IllegalArgumentException when a part of the data would be lost
    default D copyData(D data) {
        return data;
    }

    /// For the elements of a [ForEach].
    ///
    /// @throws IllegalArgumentException when a part of the element would be lost
    default <E> E copyElement(Class<E> type, E element) {
        return element;
    }

    default Object copyMessage(Object message) {
        return message;
    }
}
