package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.transaction.HandlerTransaction;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;

/// Calls the application's code for a [TransactionalHandler]. By default, it calls one handler for each message.
@FunctionalInterface
public interface Invoker {
    /// Creates the invokers of one listener.
    @FunctionalInterface
    interface Factory {
        /// @param consumer the consumer that is passed to application code
        /// @param attempt the number of the attempt, starting at 1
        Invoker create(org.apache.kafka.clients.consumer.Consumer<?, ?> consumer, int attempt);

        /// Whether any handler runs in its message's transaction, and so holds a connection.
        default boolean holdsConnections() {
            return true;
        }

        /// Returns what each worker of the current thread's consumer runs first.
        default Runnable workerSetup() {
            return () -> {};
        }
    }

    /// Calls the handler, inside the transaction if that encloses it.
    void invoke(Delivery delivery);

    /// Returns the handler for all messages of a transaction at once, if there is one. It replaces [#invoke].
    default Optional<Consumer<List<Delivery>>> listHandler() {
        return Optional.empty();
    }

    /// Whether a bean that prepares batches can have them.
    default boolean allowsBatches() {
        return true;
    }

    /// Returns the transaction that the handler of this message declares, or empty for the default one.
    default Optional<HandlerTransaction> transactionOf(Delivery delivery) {
        return Optional.empty();
    }

    /// Runs the interceptor and the filter around the transaction.
    ///
    /// @param handling called with the records to handle, whose content may have changed
    default void intercept(
            List<ConsumerRecord<byte[], byte[]>> records, Consumer<List<ConsumerRecord<byte[], byte[]>>> handling) {
        handling.accept(records);
    }

    /// Returns the error handler for this failure, if any. It gets the single record in a new transaction.
    default Optional<Invoker> errorHandlerFor(Throwable failure) {
        return Optional.empty();
    }

    /// Returns the observation convention, or null for Spring's default.
    default @Nullable KafkaListenerObservationConvention observationConvention() {
        return null;
    }
}
