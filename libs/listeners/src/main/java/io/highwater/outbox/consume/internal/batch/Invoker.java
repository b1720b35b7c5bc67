package io.highwater.outbox.consume.internal.batch;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;

/// Calls the application's code for a [BatchHandler]. By default, that is one handler for each message.
@FunctionalInterface
public interface Invoker {
    /// Runs in the transaction.
    void invoke(Delivery delivery);

    /// Present for a handler that takes all messages of a transaction at once, in place of [#invoke].
    default Optional<Consumer<List<Delivery>>> listHandler() {
        return Optional.empty();
    }

    /// False if a message must not be handled again only because another one of its batch has failed.
    default boolean sharesTransactions() {
        return true;
    }

    /// False if a filter has seen the record, and might discard it as a duplicate when it is read again.
    default boolean mayDefer(ConsumerRecord<?, ?> record) {
        return true;
    }

    /// Runs around the work of one thread on one poll or key.
    default void withThreadState(Runnable work) {
        work.run();
    }

    /// Runs around the transaction.
    ///
    /// @param handling takes the records that are to be handled, perhaps with another content
    default void intercept(
            List<ConsumerRecord<byte[], byte[]>> records, Consumer<List<ConsumerRecord<byte[], byte[]>>> handling) {
        handling.accept(records);
    }

    /// What gets a single record in a new transaction, after this failure has rolled back the handler's.
    default Optional<Invoker> errorHandlerFor(Throwable failure) {
        return Optional.empty();
    }

    /// Null for Spring's default.
    default @Nullable KafkaListenerObservationConvention observationConvention() {
        return null;
    }
}
