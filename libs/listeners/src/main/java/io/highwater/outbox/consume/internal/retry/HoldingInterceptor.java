package io.highwater.outbox.consume.internal.retry;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.RecordInterceptor;

/// Holds back a record whose key waits in the [RetryQueue], and keeps it from the application's interceptor, which
/// would take it for handled.
///
/// Thread-safety: any consumer's thread.
final class HoldingInterceptor<K, V> implements RecordInterceptor<K, V> {
    /// Each consumer has a thread of its own.
    private static final ThreadLocal<Boolean> HOLDS = ThreadLocal.withInitial(() -> false);

    private final RecordInterceptor<K, V> delegate;

    HoldingInterceptor(@Nullable RecordInterceptor<K, V> delegate) {
        this.delegate = delegate == null ? (record, consumer) -> record : delegate;
    }

    /// Whether the current record of this thread is held back.
    static boolean holds() {
        return HOLDS.get();
    }

    /// Passes a held record on too, because the container leaves it to the listener's adapters to end its observation.
    @Override
    public @Nullable ConsumerRecord<K, V> intercept(ConsumerRecord<K, V> record, Consumer<K, V> consumer) {
        HOLDS.set(consumer instanceof RetryingConsumer retrying
                && retrying.retryQueue().holdIfKeyWaits(record));
        return holds() ? record : delegate.intercept(record, consumer);
    }

    /// Also called for a record that the delegate has skipped, and that the listener therefore does not finish.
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
