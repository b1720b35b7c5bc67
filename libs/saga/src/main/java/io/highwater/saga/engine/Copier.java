package io.highwater.saga.engine;

/// Copies the arguments of a definition's functions, so that a function can modify them without side effects. The
/// default methods make no copies, which suits immutable values.
public interface Copier<D> {
    /// @throws IllegalArgumentException when a part of the data would be lost
    default D copyData(D data) {
        return data;
    }

    /// Copies an element of a [ForEach].
    ///
    /// @throws IllegalArgumentException if a part of the element would be lost
    default <E> E copyElement(Class<E> type, E element) {
        return element;
    }

    default Object copyMessage(Object message) {
        return message;
    }

    /// Throws if the outbox would refuse the command, for example for its size.
    default void requireSendable(Decision.Command command) {}
}
