package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.batch.Delivery;
import io.highwater.outbox.consume.internal.batch.Invoker;
import io.highwater.outbox.consume.internal.client.DelegatingConsumer;
import io.highwater.outbox.consume.internal.failure.Causes;
import io.highwater.outbox.consume.internal.retry.ConcurrentConsumer;
import io.highwater.outbox.consume.internal.transaction.HandlerTransaction;
import io.highwater.outbox.internal.outage.Failure;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.micrometer.KafkaListenerObservationConvention;

/// Calls a typed listener's methods for the records of one poll or key.
///
/// @param consumer the consumer that is passed to application code
record MethodInvoker(
        TypedListenerAdapter listener,
        org.apache.kafka.clients.consumer.Consumer<Object, Object> consumer,
        @Nullable Exception earlierFailure)
        implements Invoker {

    @Override
    public void invoke(Delivery delivery) {
        listener.call(List.of(delivery), consumer, earlierFailure);
    }

    @Override
    public Optional<Consumer<List<Delivery>>> listHandler() {
        return listener.takesLists()
                ? Optional.of(deliveries -> listener.call(deliveries, consumer, earlierFailure))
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
    public boolean mayDefer(ConsumerRecord<?, ?> record) {
        return !listener.hooks().filterHasSeen(record);
    }

    @Override
    public void withThreadState(Runnable work) {
        var interception = listener.hooks().interception();
        interception.ifPresent(it -> it.report(() -> it.interceptor().setupThreadState(consumer)));
        try {
            work.run();
        } finally {
            interception.ifPresent(it -> it.report(() -> it.interceptor().clearThreadState(consumer)));
        }
    }

    @Override
    public void intercept(
            List<ConsumerRecord<byte[], byte[]>> records, Consumer<List<ConsumerRecord<byte[], byte[]>>> handling) {
        var hooks = listener.hooks();
        Consumer<List<ConsumerRecord<byte[], byte[]>>> filtered =
                intercepted -> handling.accept(hooks.filter(records, intercepted));
        hooks.interception()
                .ifPresentOrElse(it -> it.around(records, consumer, filtered), () -> filtered.accept(records));
    }

    /// Withholds deadlocks and lost connections from the error handler, which would discard a valid message.
    @Override
    public Optional<Invoker> errorHandlerFor(Throwable failure) {
        return failure instanceof Invocation.MethodFailedException method
                        && !isTransientSqlFailure(method.thrown)
                        && !isConflictOfKeys(method.thrown)
                ? Optional.of(new MethodInvoker(listener, consumer, method.thrown))
                : Optional.empty();
    }

    /// Whether concurrent keys have conflicted. That can happen without an SQL error, as with a `@Version` field.
    private boolean isConflictOfKeys(Exception thrown) {
        return Causes.isContention(thrown)
                && DelegatingConsumer.unwrap(consumer, ConcurrentConsumer.class).isPresent();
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
