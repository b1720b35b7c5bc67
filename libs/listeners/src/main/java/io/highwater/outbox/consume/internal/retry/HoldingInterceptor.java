package io.highwater.outbox.consume.internal.retry;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.RecordInterceptor;

/// Holds back a record whose key is waiting in the [RetryQueue], and hides it from the application's interceptor, which
/// would treat it as handled.
///
/// Thread-safety: any consumer's thread.
final class HoldingInterceptor<K, V> implements RecordInterceptor<K, V> {
    /// One flag per consumer, as each consumer has its own thread.
    private static final ThreadLocal<Boolean> HOLDS = ThreadLocal.withInitial(() -> false);

    private final RecordInterceptor<K, V> delegate;

    HoldingInterceptor(@Nullable RecordInterceptor<K, V> delegate) {
        this.delegate = delegate == null ? (record, consumer) -> record : delegate;
    }

    /// Whether the current record of this thread is held back.
    static boolean holds() {
        return HOLDS.get();
    }

    /// Returns a held record too, because the container relies on the listener's adapters to end its observation.
    @Override
    public @Nullable ConsumerRecord<K, V> intercept(ConsumerRecord<K, V> record, Consumer<K, V> consumer) {
        HOLDS.set(consumer instanceof RetryingConsumer retrying
                && retrying.retryQueue().holdIfKeyWaits(record));
        return holds() ? record : delegate.intercept(record, consumer);
    }

    /// Marks the record as finished, which the listener does not do for a record that the delegate has skipped.
    @Override
    public void success(ConsumerRecord<K, V> record, Consumer<K, V> consumer) {
        if (consumer instanceof RetryingConsumer retrying) {
            retrying.retryQueue().completeThrough(record);
        }
        if (!holds()) {
            delegate.success(record, consumer);
        }
    }

    @Override
    public void failure(ConsumerRecord<K, V> record, Exception failure, Consumer<K, V> consumer) {
        if (!holds()) {
            delegate.failure(record, failure, consumer);
        }
    }

    @Override
    public void afterRecord(ConsumerRecord<K, V> record, Consumer<K, V> consumer) {
        if (!holds()) {
            delegate.afterRecord(record, consumer);
        }
        HOLDS.remove();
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
