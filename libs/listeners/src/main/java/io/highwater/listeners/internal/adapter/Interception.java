package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.retry.RecordFailure;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.listener.RecordInterceptor;

/// Runs an interceptor around a transaction, as a container does around a `@Transactional` method. The container itself
/// would call it when a record is polled, on another thread, and with undecoded bytes.
record Interception(BatchInterceptor<Object, Object> interceptor, RecordView view, HookInvoker invoker) {
    private static final Logger LOG = LoggerFactory.getLogger(Interception.class);

    /// Adapts a `RecordInterceptor`. The result must be called with one record at a time.
    static Interception ofRecords(RecordInterceptor<Object, Object> interceptor, RecordView view, HookInvoker invoker) {
        return new Interception(new BatchesOfOne(interceptor), view, invoker);
    }

    /// @param handling called with the records that the interceptor has returned
    void around(
            List<ConsumerRecord<byte[], byte[]>> records,
            Consumer<Object, Object> consumer,
            java.util.function.Consumer<List<ConsumerRecord<byte[], byte[]>>> handling) {
        report(() -> interceptor.setupThreadState(consumer));
        try {
            withThreadState(records, consumer, handling);
        } finally {
            report(() -> interceptor.clearThreadState(consumer));
        }
    }

    private void withThreadState(
            List<ConsumerRecord<byte[], byte[]>> records,
            Consumer<Object, Object> consumer,
            java.util.function.Consumer<List<ConsumerRecord<byte[], byte[]>>> handling) {
        var shown = view.show(records);
        if (shown.isEmpty()) {
            handling.accept(records);
            return;
        }
        var batch = RecordView.batchOf(List.copyOf(shown.values()));
        try {
            var returned = intercept(batch, consumer);
            handling.accept(view.restore(records, shown, returned));
            report(() -> interceptor.success(returned.isEmpty() ? batch : returned, consumer));
        } catch (RuntimeException | Error e) {
            var cause = e instanceof RecordFailure ? e.getCause() : e;
            var failure = cause instanceof Exception exception
                    ? exception
                    : new ListenerExecutionFailedException("The listener failed", cause);
            report(() -> interceptor.failure(batch, failure, consumer));
            throw e;
        }
    }

    private ConsumerRecords<Object, Object> intercept(
            ConsumerRecords<Object, Object> batch, Consumer<Object, Object> consumer) {
        try {
            return invoker.call(() -> {
                var returned = interceptor.intercept(batch, consumer);
                return returned == null ? ConsumerRecords.empty() : returned;
            });
        } catch (ClassCastException e) {
            view.logOtherClasses(invoker.hook(), e);
            return batch;
        }
    }

    /// Runs an interceptor callback, and only logs its failure, which must not affect the records' outcome.
    private void report(Runnable callback) {
        try {
            invoker.run(callback);
        } catch (ClassCastException e) {
            view.logOtherClasses(invoker.hook(), e);
        } catch (RuntimeException e) {
            LOG.error("a callback of the interceptor {} failed", invoker.hook(), e);
        }
    }

    private record BatchesOfOne(RecordInterceptor<Object, Object> delegate)
            implements BatchInterceptor<Object, Object> {
        @Override
        public @Nullable ConsumerRecords<Object, Object> intercept(
                ConsumerRecords<Object, Object> batch, Consumer<Object, Object> consumer) {
            var returned = delegate.intercept(batch.iterator().next(), consumer);
            return returned == null ? null : RecordView.batchOf(List.of(returned));
        }

        @Override
        public void success(ConsumerRecords<Object, Object> batch, Consumer<Object, Object> consumer) {
            try {
                delegate.success(batch.iterator().next(), consumer);
            } finally {
                delegate.afterRecord(batch.iterator().next(), consumer);
            }
        }

        @Override
        public void failure(
                ConsumerRecords<Object, Object> batch, Exception failure, Consumer<Object, Object> consumer) {
            try {
                delegate.failure(batch.iterator().next(), failure, consumer);
            } finally {
                delegate.afterRecord(batch.iterator().next(), consumer);
            }
        }

        @Override
        public void setupThreadState(Consumer<?, ?> consumer) {
            delegate.setupThreadState(consumer);
        }

        @Override
        public void clearThreadState(Consumer<?, ?> consumer) {
            delegate.clearThreadState(consumer);
        }
    }
}
