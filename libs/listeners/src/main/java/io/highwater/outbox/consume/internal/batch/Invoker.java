package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.transaction.HandlerTransaction;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;

/// Calls the application's code for a [BatchHandler]. By default, it calls one handler for each message.
@FunctionalInterface
public interface Invoker {
    /// Calls the handler, inside the transaction.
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

    /// Whether the record may be deferred. A filter that has seen it might discard it as a duplicate the next time.
    default boolean mayDefer(ConsumerRecord<?, ?> record) {
        return true;
    }

    /// Runs one thread's work on a poll or key, with any thread-bound state set up.
    default void withThreadState(Runnable work) {
        work.run();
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
