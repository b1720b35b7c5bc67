package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.handle.Invoker;
import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.retry.NackException;
import io.highwater.listeners.internal.transaction.HandlerTransaction;
import io.highwater.outbox.internal.outage.Failure;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;

/// Calls a typed listener's methods for the records of one turn.
///
/// @param consumer the consumer that is passed to application code
record MethodInvoker(
        TypedListenerAdapter listener,
        org.apache.kafka.clients.consumer.Consumer<Object, Object> consumer,
        int attempt,
        @Nullable Exception earlierFailure)
        implements Invoker {

    @Override
    public void invoke(Delivery delivery) {
        listener.call(List.of(delivery), consumer, attempt, earlierFailure);
    }

    @Override
    public Optional<Consumer<List<Delivery>>> listHandler() {
        return listener.takesLists()
                ? Optional.of(deliveries -> listener.call(deliveries, consumer, attempt, earlierFailure))
                : Optional.empty();
    }

    @Override
    public boolean allowsBatches() {
        return listener.allowsBatches();
    }

    /// Returns empty for the error handler, to which the method's `@Transactional` does not apply.
    @Override
    public Optional<HandlerTransaction> transactionOf(Delivery delivery) {
        return earlierFailure == null
                ? Optional.of(listener.signatureOf(delivery).transaction())
                : Optional.empty();
    }

    @Override
    public void intercept(
            List<ConsumerRecord<byte[], byte[]>> records, Consumer<List<ConsumerRecord<byte[], byte[]>>> handling) {
        listener.hooks().around(records, consumer, handling);
    }

    /// Withholds conflicts, lost connections and waits from the error handler, which would discard a valid message.
    @Override
    public Optional<Invoker> errorHandlerFor(Throwable failure) {
        return failure instanceof Invocation.MethodFailedException method
                        && !(method.thrown instanceof NackException)
                        && !isTransientSqlFailure(method.thrown)
                        && Causes.causes(method.thrown).noneMatch(ConcurrencyFailureException.class::isInstance)
                ? Optional.of(new MethodInvoker(listener, consumer, attempt, method.thrown))
                : Optional.empty();
    }

    private static boolean isTransientSqlFailure(Exception thrown) {
        return Failure.of(thrown) == Failure.INFRASTRUCTURE
                && Causes.causes(thrown).anyMatch(SQLException.class::isInstance);
    }

    @Override
    public @Nullable KafkaListenerObservationConvention observationConvention() {
        return listener.hooks().observationConvention();
    }
}
